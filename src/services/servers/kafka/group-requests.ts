import type { Api } from './client-connection.ts';
import { Group, type Joining } from './group.ts';
import type { Offsets } from './offsets.ts';
import { ERROR, type ErrorCode, type KafkaReader } from './records.ts';

export interface GroupDoors {
  readonly offsets: Offsets;
  readonly host: string;
  readonly port: number;
  readonly newName: (prefix: string) => string;
  /** Schedules a call of `onTimer` with this name. A null delay cancels it. */
  readonly setTimer: (name: string, delayUs: number | null) => void;
}

const MS = 1_000;
const LONGEST_SESSION_MS = 1_800_000;
const SHORTEST_SESSION_MS = 6_000;
const BROKER = 0;

/** Handles the consumer group and offset APIs. */
export class GroupRequests {
  readonly #doors: GroupDoors;
  readonly #groups = new Map<string, Group>();

  constructor(doors: GroupDoors) {
    this.#doors = doors;
  }

  /** The timer name encodes the group and the name of that group's timer. */
  onTimer(name: string): void {
    const [group, what] = JSON.parse(name) as [string, string];
    this.#groups.get(group)?.onTimer(what);
  }

  readonly apis: readonly Api[] = [
    {
      key: 8,
      version: 5,
      serve: ({ reader }, answer) => {
        const group = reader.text();
        const generation = reader.int32();
        const error = this.#group(group).mayCommit(reader.text(), generation);
        const topics = topicsIn(reader, () => ({
          partition: reader.int32(),
          offset: reader.int64(),
          metadata: reader.text(),
        }));
        if (error === ERROR.none)
          for (const { topic, partitions } of topics)
            for (const one of partitions) this.#doors.offsets.commit({ group, topic, ...one });
        answer((writer) => {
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
      serve: ({ reader }, answer) => {
        const group = reader.text();
        const { offsets } = this.#doors;
        const asked = reader.nullableList(() => ({
          topic: reader.text(),
          partitions: reader.list(() => reader.int32()),
        }));
        const topics =
          asked ??
          offsets.of(group).map(({ topic, partition }) => ({ topic, partitions: [partition] }));
        answer((writer) => {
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
      serve: (_, answer) => {
        answer((writer) => {
          writer.int32(0).int16(ERROR.none).text(null);
          writer.int32(BROKER).text(this.#doors.host).int32(this.#doors.port);
        });
      },
    },
    {
      key: 11,
      version: 2,
      serve: ({ reader, client }, answer) => {
        const group = this.#group(reader.text());
        const sessionMs = reader.int32();
        const rebalanceMs = reader.int32();
        const known = reader.text();
        const joining: Joining = {
          member: known === '' ? this.#doors.newName(`${client}-`) : known,
          sessionTimeoutUs: sessionMs * MS,
          rebalanceTimeoutUs: rebalanceMs * MS,
          type: reader.text(),
          protocols: reader.list(() => [reader.text(), reader.data()] as const),
        };
        if (sessionMs < SHORTEST_SESSION_MS || sessionMs > LONGEST_SESSION_MS) {
          answer((writer) => {
            writer.int32(0).int16(ERROR.invalidSessionTimeout).int32(-1);
            writer.text('').text('').text(known).int32(0);
          });
          return;
        }
        group.join(joining, known === '', (joined) => {
          answer((writer) => {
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
      serve: ({ reader }, answer) => {
        const group = this.#group(reader.text());
        const generation = reader.int32();
        const error = group.heartbeat(reader.text(), generation);
        answer((writer) => writer.int32(0).int16(error));
      },
    },
    {
      key: 13,
      version: 1,
      serve: ({ reader }, answer) => {
        const error = this.#group(reader.text()).leave(reader.text());
        answer((writer) => writer.int32(0).int16(error));
      },
    },
    {
      key: 14,
      version: 1,
      serve: ({ reader }, answer) => {
        const group = this.#group(reader.text());
        const generation = reader.int32();
        const member = reader.text();
        const assignments = reader.list(() => [reader.text(), reader.data()] as const);
        const say = (error: ErrorCode, assignment: string): void => {
          answer((writer) => writer.int32(0).int16(error).data(assignment));
        };
        group.sync(member, generation, new Map(assignments), say);
      },
    },
  ];

  #group(name: string): Group {
    const known = this.#groups.get(name);
    if (known !== undefined) return known;
    const group = new Group((what, delayUs) => {
      this.#doors.setTimer(JSON.stringify([name, what]), delayUs);
    });
    this.#groups.set(name, group);
    return group;
  }
}

/** Reads a list of topics with their partitions, the layout that most requests use. */
export function topicsIn<T>(
  reader: KafkaReader,
  read: () => T,
): readonly { readonly topic: string; readonly partitions: readonly T[] }[] {
  return reader.list(() => ({ topic: reader.text(), partitions: reader.list(read) }));
}
