import type { Api, Respond, Request } from './client-connection.ts';
import { readTopics } from './group-requests.ts';
import { ERROR, type ErrorCode, type KafkaWriter } from './records.ts';
import type { Topics } from './topics.ts';

export interface LogDeps {
  readonly topics: Topics;
  readonly host: string;
  readonly port: number;
  /** Whether responses to producers wait for fsync. */
  readonly flushesAlways: boolean;
  readonly whenSynced: (act: () => void) => void;
  readonly newProducer: () => number;
  readonly log: (text: string) => void;
  /** Schedules a call of `onTimer` with this name. A null delay cancels it. */
  readonly setTimer: (name: string, delayUs: number | null) => void;
}

interface Fetch {
  /**
   * Responds if enough data is available, or unconditionally if `isLate`. Returns true if it
   * responded.
   */
  readonly tryRespond: (isLate: boolean) => boolean;
}

/** One topic of a CreateTopics request. */
interface TopicRequest {
  readonly name: string;
  readonly partitions: number;
  readonly replicas: number;
  readonly assigned: readonly unknown[];
  readonly settings: readonly (readonly [name: string, value: string | null])[];
}

interface TopicResult {
  readonly error: ErrorCode;
  readonly text: string | null;
}

const BROKER = 0;
const LATEST = -1;
const EARLIEST = -2;

/** Handles the produce, fetch, metadata and topic administration APIs. */
export class LogRequests {
  readonly #deps: LogDeps;
  /** Fetches that are waiting for more records, by timer name. */
  readonly #fetches = new Map<string, Fetch>();
  #lastFetch = 0;

  constructor(deps: LogDeps) {
    this.#deps = deps;
  }

  onTimer(name: string): void {
    this.#fetches.get(name)?.tryRespond(true);
    this.#fetches.delete(name);
  }

  readonly apis: readonly Api[] = [
    {
      key: 0,
      version: 5,
      serve: ({ reader, reject }, respond) => {
        const isTransactional = reader.nullableText() !== null;
        const acks = reader.int16();
        reader.int32();
        if (isTransactional) this.#reject('transactions', reject);
        const topics = readTopics(reader, () => [reader.int32(), reader.data()] as const);
        const results = topics.map(({ topic, partitions }) => ({
          topic,
          partitions: partitions.map(([number, bytes]) => {
            const partition = this.#deps.topics.partition(topic, number);
            if (isTransactional) return { number, ...appendError(ERROR.transactionalIdRefused) };
            if (partition === null)
              return { number, ...appendError(ERROR.unknownTopicOrPartition) };
            return { number, ...partition.append(bytes) };
          }),
        }));
        const sendResponse = (): void => {
          respond((writer) => {
            writer.list(results, ({ topic, partitions }) => {
              writer.text(topic).list(partitions, ({ number, error, firstOffset }) => {
                writer.int32(number).int16(error).int64(firstOffset).int64(-1).int64(0);
              });
            });
            writer.int32(0);
          });
        };
        if (acks === 0) respond(null);
        else if (this.#deps.flushesAlways) this.#deps.whenSynced(sendResponse);
        else sendResponse();
        this.#retryFetches();
      },
    },
    {
      key: 1,
      version: 4,
      serve: ({ reader }, respond) => {
        reader.int32();
        const maxWaitMs = reader.int32();
        const minBytes = reader.int32();
        const maxBytes = reader.int32();
        reader.int8();
        const topics = readTopics(reader, () => ({
          number: reader.int32(),
          offset: reader.int64(),
          maxBytes: reader.int32(),
        }));
        const tryRespond = (isLate: boolean): boolean =>
          this.#fetch(topics, { minBytes: isLate ? 0 : minBytes, maxBytes }, respond);
        if (tryRespond(maxWaitMs <= 0)) return;
        this.#lastFetch += 1;
        const name = String(this.#lastFetch);
        this.#fetches.set(name, { tryRespond });
        this.#deps.setTimer(name, maxWaitMs * 1_000);
      },
    },
    {
      key: 2,
      version: 2,
      serve: ({ reader }, respond) => {
        reader.int32();
        reader.int8();
        const topics = readTopics(reader, () => [reader.int32(), reader.int64()] as const);
        respond((writer) => {
          writer.int32(0).list(topics, ({ topic, partitions }) => {
            writer.text(topic).list(partitions, ([number, timestamp]) => {
              writer.int32(number);
              this.#writeOffsetAt(writer, topic, number, timestamp);
            });
          });
        });
      },
    },
    {
      key: 3,
      version: 4,
      serve: ({ reader }, respond) => {
        const requested = reader.nullableList(() => reader.text());
        const creates = reader.bool();
        const found = (requested ?? this.#deps.topics.names).map((name) => ({
          name,
          ...this.#getMetadata(name, creates),
        }));
        respond((writer) => {
          const { host, port } = this.#deps;
          writer
            .int32(0)
            .list([host], () => writer.int32(BROKER).text(host).int32(port).text(null));
          writer
            .text('splitbrain')
            .int32(BROKER)
            .list(found, ({ name, error, partitions }) => {
              const numbers = Array.from({ length: partitions }, (_, number) => number);
              writer
                .int16(error)
                .text(name)
                .bool(false)
                .list(numbers, (number) => {
                  writer.int16(ERROR.none).int32(number).int32(BROKER);
                  for (let list = 0; list < 2; list += 1)
                    writer.list([BROKER], (id) => writer.int32(id));
                });
            });
        });
      },
    },
    {
      key: 19,
      version: 2,
      serve: ({ reader, reject }, respond) => {
        const topics = reader.list(() => ({
          name: reader.text(),
          partitions: reader.int32(),
          replicas: reader.int16(),
          assigned: reader.list(() => [reader.int32(), reader.list(() => reader.int32())]),
          settings: reader.list(() => [reader.text(), reader.nullableText()] as const),
        }));
        reader.int32();
        const validateOnly = reader.bool();
        const results = topics.map((topic) => ({
          name: topic.name,
          ...(this.#validateTopic(topic, reject) ?? this.#create(topic, validateOnly)),
        }));
        this.#deps.whenSynced(() => {
          respond((writer) => {
            writer.int32(0).list(results, ({ name, error, text }) => {
              writer.text(name).int16(error).text(text);
            });
          });
        });
      },
    },
    {
      key: 20,
      version: 1,
      serve: ({ reader }, respond) => {
        const names = reader.list(() => reader.text());
        const results = names.map((name) => [name, this.#deps.topics.delete(name)] as const);
        this.#deps.whenSynced(() => {
          respond((writer) => {
            writer.int32(0).list(results, ([name, error]) => writer.text(name).int16(error));
          });
        });
      },
    },
    {
      key: 22,
      version: 1,
      serve: ({ reader, reject }, respond) => {
        const isTransactional = reader.nullableText() !== null;
        if (isTransactional) this.#reject('transactions', reject);
        respond((writer) => {
          writer.int32(0).int16(isTransactional ? ERROR.transactionalIdRefused : ERROR.none);
          writer.int64(isTransactional ? -1 : this.#deps.newProducer()).int16(0);
        });
      },
    },
  ];

  #retryFetches(): void {
    for (const [name, { tryRespond }] of [...this.#fetches]) {
      if (!tryRespond(false)) continue;
      this.#fetches.delete(name);
      this.#deps.setTimer(name, null);
    }
  }

  /** Responds and returns true if at least `minBytes` are available or a partition has an error. */
  #fetch(
    topics: ReturnType<
      typeof readTopics<{
        readonly number: number;
        readonly offset: number;
        readonly maxBytes: number;
      }>
    >,
    { minBytes, maxBytes }: { readonly minBytes: number; readonly maxBytes: number },
    respond: Respond,
  ): boolean {
    let bytesLeft = maxBytes;
    const results = topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ number, offset, maxBytes: partitionMaxBytes }) => {
        const partition = this.#deps.topics.partition(topic, number);
        const end = partition?.nextOffset ?? -1;
        const exists = partition !== null && offset >= 0 && offset <= end;
        const bytes =
          exists && bytesLeft > 0
            ? partition.read(offset, Math.min(partitionMaxBytes, bytesLeft))
            : Buffer.alloc(0);
        bytesLeft -= bytes.length;
        const wrong = partition === null ? ERROR.unknownTopicOrPartition : ERROR.offsetOutOfRange;
        return { number, error: exists ? ERROR.none : wrong, end, bytes };
      }),
    }));
    const isWrong = results.some(({ partitions }) =>
      partitions.some(({ error }) => error !== ERROR.none),
    );
    if (!isWrong && maxBytes - bytesLeft < minBytes) return false;
    respond((writer) => {
      writer.int32(0).list(results, ({ topic, partitions }) => {
        writer.text(topic).list(partitions, ({ number, error, end, bytes }) => {
          writer.int32(number).int16(error).int64(end).int64(end).int32(0);
          writer.int32(bytes.length).piece(bytes);
        });
      });
    });
    return true;
  }

  #writeOffsetAt(writer: KafkaWriter, topic: string, number: number, timestamp: number): void {
    const partition = this.#deps.topics.partition(topic, number);
    if (partition === null) writer.int16(ERROR.unknownTopicOrPartition).int64(-1).int64(-1);
    else if (timestamp === LATEST) writer.int16(ERROR.none).int64(-1).int64(partition.nextOffset);
    else if (timestamp === EARLIEST) writer.int16(ERROR.none).int64(-1).int64(0);
    else {
      const found = partition.at(timestamp) ?? { timestamp: -1, offset: -1 };
      writer.int16(ERROR.none).int64(found.timestamp).int64(found.offset);
    }
  }

  /** A missing topic is auto-created, but the first response reports that it has no leader yet. */
  #getMetadata(
    name: string,
    creates: boolean,
  ): { readonly error: ErrorCode; readonly partitions: number } {
    const { topics } = this.#deps;
    const existing = topics.getPartitions(name);
    if (existing !== null) return { error: ERROR.none, partitions: existing.length };
    const error = creates ? topics.create(name, 1) : ERROR.unknownTopicOrPartition;
    return { error: error === ERROR.none ? ERROR.leaderNotAvailable : error, partitions: 0 };
  }

  #create({ name, partitions }: TopicRequest, validateOnly: boolean): TopicResult {
    const exists = this.#deps.topics.getPartitions(name) !== null;
    if (validateOnly) return { error: exists ? ERROR.topicAlreadyExists : ERROR.none, text: null };
    const count = partitions === -1 ? 1 : partitions;
    return { error: this.#deps.topics.create(name, count), text: null };
  }

  /** KafkaJS reports only the error code, so the text is also logged. */
  #validateTopic(
    { replicas, assigned, settings }: TopicRequest,
    reject: Request['reject'],
  ): TopicResult | null {
    const [setting] = settings;
    const [error, feature] =
      replicas > 1 || assigned.length > 0
        ? [ERROR.invalidReplicationFactor, 'more than one broker']
        : [ERROR.invalidConfig, setting?.[0]];
    if (feature === undefined) return null;
    return { error, text: this.#reject(feature, reject) };
  }

  /** Returns the text for the client. */
  #reject(feature: string, reject: Request['reject']): string {
    const text = `the simulated Kafka has no ${feature}`;
    this.#deps.log(text);
    reject(feature);
    return text;
  }
}

function appendError(error: ErrorCode): {
  readonly error: ErrorCode;
  readonly firstOffset: number;
} {
  return { error, firstOffset: -1 };
}
