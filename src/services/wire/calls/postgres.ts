// @standard PostgreSQL's wire protocol

import {
  isCommit,
  recordRollback,
  type Call,
  type CallDecoder,
  type CallDescription,
  type CallSink,
  type ResponseFacts,
} from '../../../sim/index.ts';
import type { BytesReader } from '../bytes.ts';
import { HandshakeFilter } from '../exchanges/handshake-filter.ts';
import {
  getBody,
  getMessageType,
  measureMessage,
  readField,
  readRow,
} from '../postgres-messages.ts';
import { formatBytes, formatCount, joinWords, maskIdentifiers, shorten } from './call-text.ts';
import { addPassword } from './credentials.ts';
import { describePreparation, describeStatement, formatSqlValue, RowSample } from './sql-text.ts';
import { MessageBuffer, type WireProtocol } from './wire-protocol.ts';

const MAJOR_VERSION = 3;
/** The high half of the codes that request a cancellation or encryption. */
const SPECIAL_REQUEST = 1234;
const CANCEL_REQUEST = 5678;
const MAX_STARTUP_BYTES = 10_000;
/** The command tags that count changed rows. */
const CHANGE_TAG = /^(?:INSERT \d+|UPDATE|DELETE|MERGE) (\d+)$/;

export const POSTGRES: WireProtocol = {
  recognize: isStartup,
  createDecoder: (sink) => new PostgresDecoder(sink),
};

function isStartup(start: Buffer): boolean {
  return (
    start.length >= 8 &&
    start.readUInt32BE(0) >= 8 &&
    start.readUInt32BE(0) <= MAX_STARTUP_BYTES &&
    (start.readUInt16BE(4) === SPECIAL_REQUEST ||
      (start.readUInt16BE(4) === MAJOR_VERSION && start.includes('user\0', 8)))
  );
}

/**
 * Something that the server has yet to respond to. `ready` ends with ReadyForQuery, `execute` with
 * the end of one result, and `prepare` with the description of a statement.
 */
interface Pending {
  readonly until: 'ready' | 'execute' | 'prepare';
  /** Null for a Sync message. */
  readonly call: Call | null;
}

class PostgresDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #requests = new MessageBuffer((start) => measureMessage(start, this.#hasStarted));
  readonly #responses = new MessageBuffer((start) =>
    this.#asksForTls ? 1 : measureMessage(start),
  );
  readonly #statements = new Map<string, string>();
  readonly #portals = new Map<string, CallDescription>();
  readonly #pending: Pending[] = [];
  #tls: { readonly client: HandshakeFilter; readonly server: HandshakeFilter } | null = null;
  #asksForTls = false;
  #hasStarted = false;
  /** The statement that was parsed, but not yet bound. */
  #unboundSql: string | null = null;
  #rows = new RowSample();
  #result = '';
  #error: string | null = null;
  #facts: ResponseFacts = {};

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const message of this.#requests.push(this.#tls?.client.filter(bytes) ?? bytes))
      if (this.#hasStarted) this.#readRequest(getMessageType(message), getBody(message));
      else this.#readStartup(message);
  }

  fromServer(bytes: Buffer): void {
    for (const message of this.#responses.push(this.#tls?.server.filter(bytes) ?? bytes)) {
      if (!this.#asksForTls) this.#readResponse(message);
      else if (getMessageType(message) === 'S')
        this.#tls = { client: new HandshakeFilter(), server: new HandshakeFilter() };
      this.#asksForTls = false;
    }
  }

  #readStartup(message: Buffer): void {
    if (message.readUInt16BE(4) === MAJOR_VERSION) {
      this.#hasStarted = true;
      this.#expect('ready', {
        protocol: 'postgres',
        kind: 'handshake',
        text: 'login',
        pattern: 'login',
      });
    } else if (message.readUInt16BE(6) === CANCEL_REQUEST) {
      this.#sink.add({
        protocol: 'postgres',
        text: 'cancel',
        pattern: 'cancel',
        effect: 'none',
        expectsResponse: false,
      });
    } else this.#asksForTls = true;
  }

  #expect(until: Pending['until'], description: CallDescription): void {
    this.#pending.push({ until, call: this.#sink.add(description) });
  }

  #readRequest(type: string, body: BytesReader): void {
    if (type === 'Q') this.#expect('ready', describeStatement('postgres', body.cString()));
    // The simulated server asks for the password in clear text.
    else if (type === 'p') addPassword(body.piece(body.left).toString().split('\0', 1)[0]);
    else if (type === 'P') {
      const name = body.cString();
      this.#unboundSql = body.cString();
      this.#statements.set(name, this.#unboundSql);
    } else if (type === 'B') {
      const portal = body.cString();
      const name = body.cString();
      const sql = this.#statements.get(name) ?? `execute ${name}`;
      this.#portals.set(portal, describeStatement('postgres', sql, readParameters(body)));
      this.#unboundSql = null;
    } else if (type === 'E') {
      const portal = body.cString();
      this.#expect(
        'execute',
        this.#portals.get(portal) ?? describeStatement('postgres', `fetch ${portal}`),
      );
    } else if (type === 'S' || type === 'H') {
      if (this.#unboundSql !== null)
        this.#expect('prepare', describePreparation('postgres', this.#unboundSql));
      this.#unboundSql = null;
      if (type === 'S') this.#pending.push({ until: 'ready', call: null });
    }
  }

  #readResponse(message: Buffer): void {
    const [type, body] = [getMessageType(message), getBody(message)];
    const [next] = this.#pending;
    if (type === 'D') this.#rows.add(() => readRow(body).map(formatSqlValue));
    else if (type === 'A') this.#readNotification(body);
    else if (type === 'E') this.#readError(message);
    else if (type === '1' && next?.until === 'prepare') this.#finish('OK');
    else if (type === 'C' || type === 'I' || type === 's') {
      const tag = type === 'C' ? body.cString() : type === 's' ? 'more rows follow' : 'OK';
      this.#result = this.#rows.format(formatTag(tag));
      const changed = CHANGE_TAG.exec(tag)?.[1];
      this.#facts = changed === undefined ? {} : { changedRows: Number(changed) };
      this.#rows = new RowSample();
      if (next?.until === 'execute') this.#finish(this.#result);
    } else if (type === 'Z') {
      // After an error, the server skips everything up to the next Sync.
      while (this.#pending.length > 0 && this.#pending[0]!.until !== 'ready')
        this.#finish('skipped after an error', true);
      this.#finish(this.#error ?? (this.#result || 'OK'), this.#error !== null);
    }
  }

  #readError(message: Buffer): void {
    const severity = readField(message, 'V') || readField(message, 'S');
    const text = shorten(`${severity} ${readField(message, 'C')}: ${readField(message, 'M')}`, 200);
    const [next] = this.#pending;
    if (next !== undefined) this.#facts = { code: readField(message, 'C') };
    if (next === undefined)
      this.#sink.add({
        protocol: 'postgres',
        kind: 'push',
        text,
        pattern: `${severity} *`,
        effect: 'none',
      });
    else if (next.until === 'ready' && severity === 'ERROR') this.#error = text;
    else this.#finish(text, true);
  }

  #readNotification(body: BytesReader): void {
    body.int32();
    const channel = body.cString();
    const text = joinWords('notification', channel, shorten(body.cString()));
    const pattern = `notification ${maskIdentifiers(channel)}*`;
    this.#sink.add({ protocol: 'postgres', kind: 'push', text, pattern });
  }

  #finish(text: string, isError = false): void {
    const call = this.#pending.shift()?.call;
    if (call != null) this.#sink.answer(call, text, isError, this.#facts);
    // A transaction that has had an error responds to its commit with ROLLBACK.
    if (call != null && isCommit(call) && /^(?:ROLLBACK$|ERROR|skipped)/.test(text))
      recordRollback(call);
    this.#rows = new RowSample();
    this.#result = '';
    this.#error = null;
    this.#facts = {};
  }
}

function readParameters(body: BytesReader): string[] {
  const formats = Array.from({ length: body.uint16() }, () => body.int16());
  return readRow(body).map((value, index) =>
    value !== null && (formats[index] ?? formats[0]) === 1
      ? formatBytes(value)
      : formatSqlValue(value),
  );
}

/** Rewrites a command tag such as `INSERT 0 1` or `SELECT 2`. */
function formatTag(tag: string): string {
  const [, verb, rows] = /^(\w+)(?: \d+)? (\d+)$/.exec(tag) ?? [];
  if (verb === undefined) return tag;
  const count = formatCount(Number(rows), 'row');
  return verb === 'SELECT' ? count : `${verb} ${count}`;
}
