import type { Call } from '../../../sim/calls/call.ts';
import type { CallDecoder, CallSink } from '../../../sim/calls/call-decoder.ts';
import {
  findName,
  formatBytes,
  formatCount,
  joinWords,
  maskIdentifiers,
  MAX_BODY_LENGTH,
  shorten,
} from '../../wire/calls/call-text.ts';
import { measureSizePrefixed, MessageBuffer } from '../../wire/calls/wire-protocol.ts';
import { ERROR, KafkaReader } from './records.ts';
import { UNSUPPORTED_APIS } from './unsupported-apis.ts';

const API_KEYS = {
  Produce: 0,
  Fetch: 1,
  ListOffsets: 2,
  Metadata: 3,
  OffsetCommit: 8,
  OffsetFetch: 9,
  FindCoordinator: 10,
  JoinGroup: 11,
  Heartbeat: 12,
  LeaveGroup: 13,
  SyncGroup: 14,
  ApiVersions: 18,
  CreateTopics: 19,
  DeleteTopics: 20,
  InitProducerId: 22,
} as const;
/** These requests start with a group, and their responses with the throttle time and an error. */
const GROUP_API = /Group$|^Heartbeat$|^FindCoordinator$/;
/** The bytes of a record batch between its length and its attributes, and from there to its count. */
const BEFORE_ATTRIBUTES_BYTES = 9;
const BEFORE_COUNT_BYTES = 34;
const COMPRESSION_MASK = 7;

/** The result of a request for one partition. */
interface Outcome {
  readonly error: number;
  readonly text: string;
}

/** Decodes the calls to a Kafka broker, in the versions of the APIs that the broker offers. */
export class KafkaDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #requests = new MessageBuffer(measureSizePrefixed);
  readonly #responses = new MessageBuffer(measureSizePrefixed);
  readonly #pending = new Map<number, { readonly api: string; readonly call: Call }>();

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const message of this.#requests.push(bytes)) {
      const reader = new KafkaReader(message.subarray(4));
      const key = reader.int16();
      const api = UNSUPPORTED_APIS.get(key) ?? findName(API_KEYS, key);
      reader.int16();
      const correlation = reader.int32();
      reader.text();
      const { names = [], body, expectsResponse = true } = readRequest(api, reader);
      const call = this.#sink.add({
        protocol: 'kafka',
        kind: api === 'ApiVersions' ? 'handshake' : 'request',
        text: joinWords(api, ...names),
        pattern: joinWords(api, names.length > 1 ? '*' : maskIdentifiers(names[0] ?? '')),
        expectsResponse,
        ...(body === undefined ? {} : { body: shorten(body, MAX_BODY_LENGTH) }),
      });
      if (expectsResponse) this.#pending.set(correlation, { api, call });
    }
  }

  fromServer(bytes: Buffer): void {
    for (const message of this.#responses.push(bytes)) {
      const reader = new KafkaReader(message.subarray(4));
      const correlation = reader.int32();
      const request = this.#pending.get(correlation);
      if (request === undefined) continue;
      this.#pending.delete(correlation);
      const outcomes = readResponse(request.api, reader);
      const failure = outcomes.find(({ error }) => error !== ERROR.none);
      const result = outcomes.flatMap(({ text }) => (text === '' ? [] : [text])).join(', ');
      if (failure !== undefined)
        this.#sink.answer(request.call, findName(ERROR, failure.error), true);
      else
        this.#sink.answer(request.call, result || (request.api === 'Fetch' ? 'no records' : 'OK'));
    }
  }
}

function readRequest(
  api: string,
  reader: KafkaReader,
): { names?: readonly string[]; body?: string; expectsResponse?: boolean } {
  if (api === 'Produce') {
    reader.text();
    const expectsResponse = reader.int16() !== 0;
    reader.int32();
    const { topics, results } = readPartitions(reader, () => readRecords(reader));
    return {
      names: topics,
      body: results
        .flat()
        .map(({ value }) => value)
        .join(', '),
      expectsResponse,
    };
  }
  if (api === 'Fetch') {
    // The replica, the wait time, two sizes and the isolation level.
    reader.piece(17);
    return { names: readPartitions(reader, () => reader.piece(12)).topics };
  }
  if (api === 'OffsetCommit') {
    const group = reader.text();
    reader.int32();
    reader.text();
    const { results } = readPartitions(reader, (partition) => {
      const offset = reader.int64();
      reader.text();
      return `${partition} offset ${offset}`;
    });
    return { names: [group], body: results.join(', ') };
  }
  return GROUP_API.test(api) || api === 'OffsetFetch' ? { names: [reader.text()] } : {};
}

function readResponse(api: string, reader: KafkaReader): readonly Outcome[] {
  if (api === 'Produce')
    return readPartitions(reader, (partition) => {
      const outcome = { error: reader.int16(), text: `${partition} offset ${reader.int64()}` };
      reader.piece(16);
      return outcome;
    }).results;
  if (!GROUP_API.test(api) && api !== 'Fetch' && api !== 'OffsetCommit') return [];
  reader.int32();
  if (GROUP_API.test(api)) return [{ error: reader.int16(), text: '' }];
  return readPartitions(reader, (partition) => {
    const error = reader.int16();
    if (api === 'OffsetCommit') return { error, text: '' };
    // Two offsets, and the aborted transactions.
    reader.piece(16);
    reader.list(() => reader.piece(16));
    const records = readRecords(reader).map(
      ({ offset, value }) => `${partition} offset ${offset}: ${value}`,
    );
    return { error, text: records.join(', ') };
  }).results;
}

/** Reads a list of topics with their partitions. `read` gets a name such as `orders-0`. */
function readPartitions<T>(
  reader: KafkaReader,
  read: (partition: string) => T,
): { topics: string[]; results: T[] } {
  const results: T[] = [];
  const topics = reader.list(() => {
    const topic = reader.text();
    results.push(...reader.list(() => read(`${topic}-${reader.int32()}`)));
    return topic;
  });
  return { topics, results };
}

/** Reads a set of record batches, the last of which a size limit may have cut off. */
function readRecords(outer: KafkaReader): { offset: number; value: string }[] {
  const reader = new KafkaReader(outer.piece(Math.max(0, outer.int32())));
  const records = [];
  while (reader.left >= 12) {
    const offset = reader.int64();
    const length = reader.int32();
    if (length > reader.left) break;
    const batch = new KafkaReader(reader.piece(length));
    batch.piece(BEFORE_ATTRIBUTES_BYTES);
    const isCompressed = (batch.int16() & COMPRESSION_MASK) !== 0;
    batch.piece(BEFORE_COUNT_BYTES);
    const count = batch.int32();
    if (isCompressed)
      records.push({ offset, value: `<${formatCount(count, 'compressed record')}>` });
    else
      for (let index = 0; index < count; index += 1)
        records.push({ offset: offset + index, value: readValue(batch) });
  }
  return records;
}

function readValue(batch: KafkaReader): string {
  const record = new KafkaReader(readSized(batch));
  // The attributes, the timestamp, the offset and the key come first.
  record.int8();
  readVarint(record);
  readVarint(record);
  readSized(record);
  return formatBytes(readSized(record), MAX_BODY_LENGTH);
}

function readSized(reader: KafkaReader): Buffer {
  return reader.piece(Math.max(0, readVarint(reader)));
}

/** Reads a zigzag varint. */
function readVarint(reader: KafkaReader): number {
  let value = 0;
  for (let weight = 1, byte = 0x80; byte >= 0x80; weight *= 0x80) {
    byte = reader.uint8();
    value += (byte & 0x7f) * weight;
  }
  return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
}
