import type { Api } from './client-connection.ts';
import { Group, type JoinRequest } from './group.ts';
import type { Offsets } from './offsets.ts';
import { ERROR, type ErrorCode, type KafkaReader } from './records.ts';

export interface GroupDeps {
  readonly offsets: Offsets;
  readonly host: string;
  readonly port: number;
  readonly newName: (prefix: string) => string;
  /** Schedules a call of `onTimer` with this name. A null delay cancels it. */
  readonly setTimer: (name: string, delayUs: number | null) => void;
}

const MS = 1_000;
const MAX_SESSION_MS = 1_800_000;
const MIN_SESSION_MS = 6_000;
const BROKER = 0;

/** Handles the consumer group and offset APIs. */
export class GroupRequests {
  readonly #deps: GroupDeps;
  readonly #groups = new Map<string, Group>();

  constructor(deps: GroupDeps) {
    this.#deps = deps;
  }

  /** The timer name encodes the group and the name of that group's timer. */
  onTimer(name: string): void {
    const [group, timerName] = JSON.parse(name) as [string, string];
    this.#groups.get(group)?.onTimer(timerName);
  }

  readonly apis: readonly Api[] = [
    {
      key: 8,
      version: 5,
      serve: ({ reader }, respond) => {
        const group = reader.text();
        const generation = reader.int32();
        const error = this.#group(group).mayCommit(reader.text(), generation);
        const topics = readTopics(reader, () => ({
          partition: reader.int32(),
          offset: reader.int64(),
          metadata: reader.text(),
        }));
        if (error === ERROR.none)
          for (const { topic, partitions } of topics)
            for (const one of partitions) this.#deps.offsets.commit({ group, topic, ...one });
        respond((writer) => {
          writer.int32(0).list(topics, ({ topic, partitions }) => {
            writer.text(topic).list(partitions, ({ partition }) => {
              writer.int32(partition).int16(error);
            });
          });
        });
      },
    },
    {
      key: 9,
      version: 3,
      serve: ({ reader }, respond) => {
        const group = reader.text();
        const { offsets } = this.#deps;
        const requested = reader.nullableList(() => ({
          topic: reader.text(),
          partitions: reader.list(() => reader.int32()),
        }));
        const topics =
          requested ??
          offsets.of(group).map(({ topic, partition }) => ({ topic, partitions: [partition] }));
        respond((writer) => {
          writer.int32(0).list(topics, ({ topic, partitions }) => {
            writer.text(topic).list(partitions, (partition) => {
              const committed = offsets.get(group, topic, partition);
              writer.int32(partition).int64(committed?.offset ?? -1);
              writer.text(committed?.metadata ?? '').int16(ERROR.none);
            });
          });
          writer.int16(ERROR.none);
        });
      },
    },
    {
      key: 10,
      version: 1,
      serve: (_, respond) => {
        respond((writer) => {
          writer.int32(0).int16(ERROR.none).text(null);
          writer.int32(BROKER).text(this.#deps.host).int32(this.#deps.port);
        });
      },
    },
    {
      key: 11,
      version: 2,
      serve: ({ reader, client }, respond) => {
        const group = this.#group(reader.text());
        const sessionMs = reader.int32();
        const rebalanceMs = reader.int32();
        const known = reader.text();
        const joining: JoinRequest = {
          member: known === '' ? this.#deps.newName(`${client}-`) : known,
          sessionTimeoutUs: sessionMs * MS,
          rebalanceTimeoutUs: rebalanceMs * MS,
          type: reader.text(),
          protocols: reader.list(() => [reader.text(), reader.data()] as const),
        };
        if (sessionMs < MIN_SESSION_MS || sessionMs > MAX_SESSION_MS) {
          respond((writer) => {
            writer.int32(0).int16(ERROR.invalidSessionTimeout).int32(-1);
            writer.text('').text('').text(known).int32(0);
          });
          return;
        }
        group.join(joining, known === '', (joined) => {
          respond((writer) => {
            writer.int32(0).int16(joined.error).int32(joined.generation).text(joined.protocol);
            writer.text(joined.leader).text(joined.member);
            writer.list(joined.members, ([member, metadata]) => {
              writer.text(member).data(metadata);
            });
          });
        });
      },
    },
    {
      key: 12,
      version: 1,
      serve: ({ reader }, respond) => {
        const group = this.#group(reader.text());
        const generation = reader.int32();
        const error = group.heartbeat(reader.text(), generation);
        respond((writer) => writer.int32(0).int16(error));
      },
    },
    {
      key: 13,
      version: 1,
      serve: ({ reader }, respond) => {
        const error = this.#group(reader.text()).leave(reader.text());
        respond((writer) => writer.int32(0).int16(error));
      },
    },
    {
      key: 14,
      version: 1,
      serve: ({ reader }, respond) => {
        const group = this.#group(reader.text());
        const generation = reader.int32();
        const member = reader.text();
        const assignments = reader.list(() => [reader.text(), reader.data()] as const);
        const sendResponse = (error: ErrorCode, assignment: string): void => {
          respond((writer) => writer.int32(0).int16(error).data(assignment));
        };
        group.sync(member, generation, new Map(assignments), sendResponse);
      },
    },
  ];

  #group(name: string): Group {
    const known = this.#groups.get(name);
    if (known !== undefined) return known;
    const group = new Group((timerName, delayUs) => {
      this.#deps.setTimer(JSON.stringify([name, timerName]), delayUs);
    });
    this.#groups.set(name, group);
    return group;
  }
}

/** Reads a list of topics with their partitions, the layout that most requests use. */
export function readTopics<T>(
  reader: KafkaReader,
  read: () => T,
): readonly { readonly topic: string; readonly partitions: readonly T[] }[] {
  return reader.list(() => ({ topic: reader.text(), partitions: reader.list(read) }));
}
