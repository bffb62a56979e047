import type {
  Call,
  CallDecoder,
  CallSink,
  DataAccess,
  RequestMeaning,
} from '../../../sim/index.ts';
import {
  BytesReader,
  findName,
  formatBytes,
  indexByName,
  joinWords,
  maskIdentifiers,
  MAX_BODY_LENGTH,
  measureSizePrefixed,
  MessageBuffer,
  shorten,
} from '../../wire/index.ts';
import { ERROR } from './errors.ts';
import { readHeader, readRequest, readResponse } from './wire/apis.ts';
import type { DecodedResponse, KafkaRequest, RequestHeader } from './wire/apis.ts';
import { readEntry } from './wire/message-sets.ts';
import { getCodecName, splitEntries } from './wire/record-batches.ts';

const MEANINGS = indexByName<RequestMeaning>([
  ['Heartbeat', { effect: 'none', routine: 'heartbeat' }],
  ['ApiVersions Metadata SaslHandshake SaslAuthenticate', { effect: 'none', routine: 'setup' }],
  ['Fetch', { effect: 'read', intake: { step: 'request', source: 'Fetch' } }],
]);
/** The other APIs change a log, a group or the cluster. */
const READING_API = /^(?:Describe|List|Find|OffsetFetch|OffsetForLeaderEpoch)/;

interface RequestSummary {
  readonly data?: readonly DataAccess[];
  readonly names?: readonly string[];
  readonly body?: string;
  readonly expectsResponse?: boolean;
}

/** Decodes the calls to a Kafka broker. */
export class KafkaDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #topicNames: Map<string, string>;
  readonly #requests = new MessageBuffer(measureSizePrefixed);
  readonly #responses = new MessageBuffer(measureSizePrefixed);
  readonly #pending = new Map<number, { readonly header: RequestHeader; readonly call: Call }>();

  /**
   * `topicNames` maps topic IDs to names. The decoders of a cluster share it, because a client
   * learns an ID on one connection and fetches by it on another.
   */
  constructor(sink: CallSink, topicNames: Map<string, string> = new Map()) {
    this.#sink = sink;
    this.#topicNames = topicNames;
  }

  fromClient(bytes: Buffer): void {
    for (const message of this.#requests.push(bytes)) {
      const reader = new BytesReader(message.subarray(4));
      const header = readHeader(reader);
      const { name } = header;
      const summary = header.isKnown ? this.#summarize(name, readRequest(reader, header)) : {};
      const { names = [], data = [], body, expectsResponse = true } = summary;
      const call = this.#sink.add({
        protocol: 'kafka',
        kind: name === 'ApiVersions' ? 'handshake' : 'request',
        text: joinWords(name, ...names),
        pattern: joinWords(name, names.length > 1 ? '*' : maskIdentifiers(names[0] ?? '')),
        expectsResponse,
        data,
        ...(MEANINGS.get(name) ?? { effect: READING_API.test(name) ? 'read' : 'write' }),
        ...(body === undefined ? {} : { body: shorten(body, MAX_BODY_LENGTH) }),
      });
      if (expectsResponse) this.#pending.set(header.correlationId, { header, call });
    }
  }

  fromServer(bytes: Buffer): void {
    for (const message of this.#responses.push(bytes)) {
      const reader = new BytesReader(message.subarray(4));
      const correlationId = reader.int32();
      const request = this.#pending.get(correlationId);
      if (request === undefined) continue;
      this.#pending.delete(correlationId);
      const { header, call } = request;
      const response = header.isKnown ? readResponse(reader, header) : null;
      const result = this.#describeResult(header.name, response);
      // Metadata reports on topics that do not exist yet, which is not a failure of the call.
      const errorCode = header.name === 'Metadata' ? ERROR.none : findErrorCode(response);
      if (errorCode === ERROR.none) this.#sink.answer(call, result);
      else {
        const code = findName(ERROR, errorCode);
        this.#sink.answer(call, code, true, { code });
      }
    }
  }

  #summarize(name: string, request: unknown): RequestSummary {
    if (name === 'Produce') {
      const { acks, topicData } = request as KafkaRequest<'Produce'>;
      const values = topicData
        .flatMap(({ partitionData }) => partitionData)
        .flatMap(({ records }) => formatRecords(records).map(({ value }) => value));
      const names = topicData.map((topic) => topic.name);
      const data = names.map((table) => ({ mode: 'insert', table, key: null }) as const);
      return { names, data, body: values.join(', '), expectsResponse: acks !== 0 };
    }
    if (name === 'Fetch') {
      const names = (request as KafkaRequest<'Fetch'>).topics.map((one) => this.#getName(one));
      return { names, data: names.map((table) => ({ mode: 'read', table, key: null })) };
    }
    if (name === 'OffsetCommit') {
      const { groupId, topics } = request as KafkaRequest<'OffsetCommit'>;
      const offsets = topics.flatMap(({ name: topic, partitions }) =>
        partitions.map((one) => `${topic}-${one.partitionIndex} offset ${one.committedOffset}`),
      );
      const data = [{ mode: 'update', table: '__consumer_offsets', key: groupId }] as const;
      return { names: [groupId], data, body: offsets.join(', ') };
    }
    if (name === 'FindCoordinator') {
      const { key, coordinatorKeys } = request as KafkaRequest<'FindCoordinator'>;
      return { names: key === '' ? coordinatorKeys : [key] };
    }
    if (name === 'OffsetFetch') {
      const { groupId, groups } = request as KafkaRequest<'OffsetFetch'>;
      return { names: groupId === '' ? groups.map((group) => group.groupId) : [groupId] };
    }
    const { groupId } = request as { readonly groupId?: string };
    return groupId === undefined ? {} : { names: [groupId] };
  }

  #describeResult(name: string, response: unknown): string {
    if (name === 'Produce') {
      const offsets = (response as DecodedResponse<'Produce'>).responses.flatMap((topic) =>
        topic.partitionResponses.map(
          (one) => `${topic.name}-${one.index} offset ${one.baseOffset}`,
        ),
      );
      return offsets.join(', ') || 'OK';
    }
    if (name === 'Fetch') {
      const fetched = (response as DecodedResponse<'Fetch'>).responses.flatMap((topic) =>
        topic.partitions.flatMap(({ partitionIndex, records }) =>
          formatRecords(records).map(
            ({ offset, value }) =>
              `${this.#getName(topic)}-${partitionIndex} offset ${offset}: ${value}`,
          ),
        ),
      );
      return fetched.join(', ') || 'no records';
    }
    if (name === 'Metadata')
      for (const topic of (response as DecodedResponse<'Metadata'>).topics)
        if (topic.name !== null) this.#topicNames.set(topic.topicId, topic.name);
    return 'OK';
  }

  #getName({ topic, topicId }: { readonly topic: string; readonly topicId: string }): string {
    return topic || (this.#topicNames.get(topicId) ?? topicId);
  }
}

/** Returns the first error of a response or of any of its topics, partitions and groups. */
function findErrorCode(value: unknown): number {
  if (typeof value !== 'object' || value === null) return ERROR.none;
  for (const [name, field] of Object.entries(value)) {
    const errorCode = name === 'errorCode' ? (field as number) : findErrorCode(field);
    if (errorCode !== ERROR.none) return errorCode;
  }
  return ERROR.none;
}

function formatRecords(log: string): { offset: number; value: string }[] {
  return splitEntries(Buffer.from(log, 'latin1')).flatMap(
    (entry) =>
      readEntry(entry)?.map(({ offset, value }) => ({
        offset,
        value: formatBytes(value ?? Buffer.alloc(0), MAX_BODY_LENGTH),
      })) ?? { offset: Number(entry.readBigInt64BE()), value: `<${getCodecName(entry)} records>` },
  );
}
