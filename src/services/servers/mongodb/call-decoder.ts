import {
  isCommit,
  recordRollback,
  type Call,
  type CallDecoder,
  type CallSink,
  type ResponseFacts,
} from '../../../sim/index.ts';
import {
  addPassword,
  joinWords,
  maskIdentifiers,
  MAX_BODY_LENGTH,
  MessageBuffer,
  shorten,
} from '../../wire/index.ts';
import { findCommandMeaning } from './call-meaning.ts';
import { measureMessage, MessageReader, parseResponse, type Request } from './messages.ts';
import { isDocument, isList, type Document, type Value } from './values.ts';

/** Fields that drivers and servers add to every message. */
const ROUTINE_FIELDS = /^(?:\$.*|lsid|txnNumber|ordered|ok|operationTime|opTime|electionId)$/;

/** Decodes the calls to a MongoDB server. */
export class MongodbDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #requests = new MessageReader();
  readonly #responses = new MessageBuffer(measureMessage);
  readonly #pending = new Map<number, Call>();

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    this.#requests.push(bytes);
    for (let request = this.#requests.next(); request !== null; request = this.#requests.next())
      this.#readRequest(request);
  }

  #readRequest({ id, body, isQuery, isUnacknowledged }: Request): void {
    const [[name, target] = ['', null], ...fields] = body;
    const collection = typeof target === 'string' ? target : '';
    const isHandshake = isQuery || name.startsWith('sasl');
    // `createUser` and `updateUser` send a password. A login sends only a proof of it.
    const password = name.endsWith('User') ? body.get('pwd') : undefined;
    if (typeof password === 'string') addPassword(password);
    const details = isHandshake ? '' : formatFields(fields);
    const call = this.#sink.add({
      protocol: 'mongodb',
      kind: isHandshake ? 'handshake' : 'request',
      text: joinWords(name, collection),
      pattern: joinWords(name, maskIdentifiers(collection)),
      expectsResponse: !isUnacknowledged,
      ...findCommandMeaning(name, collection, body),
      ...(details === '' ? {} : { body: details }),
    });
    if (call.expectsResponse) this.#pending.set(id, call);
  }

  fromServer(bytes: Buffer): void {
    for (const message of this.#responses.push(bytes)) {
      const id = message.readInt32LE(8);
      const call = this.#pending.get(id);
      // A server monitor gets further responses to one `hello`.
      if (call === undefined) continue;
      this.#pending.delete(id);
      const document = parseResponse(message);
      const error = findError(document);
      const result = call.routine === null ? formatResult(document) : '';
      this.#sink.answer(call, error ?? (result || 'OK'), error !== null, readFacts(document));
      if (isCommit(call) && document.get('codeName') === 'NoSuchTransaction') recordRollback(call);
    }
  }
}

function findError(response: Document): string | null {
  const errors = response.get('writeErrors') ?? null;
  const error = isList(errors) ? (errors[0] ?? null) : response;
  const message = isDocument(error) ? error.get('errmsg') : undefined;
  return typeof message === 'string' ? shorten(message, MAX_BODY_LENGTH) : null;
}

function readFacts(response: Document): ResponseFacts {
  const errors = response.get('writeErrors') ?? null;
  const error = isList(errors) ? (errors[0] ?? null) : response;
  const code = isDocument(error) ? error.get('code') : undefined;
  if (typeof code === 'number') return { code: String(code) };
  const modified = response.get('lastErrorObject') ?? response;
  const count = isDocument(modified) ? modified.get('n') : undefined;
  return typeof count === 'number' ? { changedRows: count } : {};
}

function formatResult(response: Document): string {
  const cursor = response.get('cursor') ?? null;
  if (!isDocument(cursor)) return formatFields([...response]);
  return shorten(
    formatValue(cursor.get('firstBatch') ?? cursor.get('nextBatch') ?? null),
    MAX_BODY_LENGTH,
  );
}

function formatFields(fields: readonly (readonly [string, Value])[]): string {
  const shown = fields.filter(([name]) => !ROUTINE_FIELDS.test(name));
  return shown.length === 0 ? '' : shorten(formatValue(new Map(shown)), MAX_BODY_LENGTH);
}

function formatValue(value: Value): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (value === null || typeof value !== 'object') return String(value);
  if (isList(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (!isDocument(value) && value.kind === 'double') return String(value.of);
  if (!isDocument(value)) return `${value.kind}(${shorten(String(value.of))})`;
  return `{${[...value].map(([name, field]) => `${name}: ${formatValue(field)}`).join(', ')}}`;
}
