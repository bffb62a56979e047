import { TORN_RECORD, type Disk } from '../../../sim/engine/env.ts';

export interface Committed {
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string;
}

const FILE = '__consumer_offsets';
const MIN_RECORDS_TO_COMPACT = 1_000;

/** The committed offsets of consumer groups. */
export class Offsets {
  readonly #disk: Disk;
  readonly #latest = new Map<string, Committed>();
  #written = 0;

  constructor(disk: Disk) {
    this.#disk = disk;
    const records = disk.read(FILE);
    const torn = records.indexOf(TORN_RECORD);
    if (torn !== -1) disk.truncate(FILE, torn);
    const whole = (
      torn === -1 ? records : records.slice(0, torn)
    ) as readonly (readonly Committed[])[];
    for (const committed of whole.flat()) this.#latest.set(toKey(committed), committed);
    this.#written = whole.length;
  }

  commit(committed: Committed): void {
    this.#latest.set(toKey(committed), committed);
    this.#written += 1;
    if (this.#written < Math.max(MIN_RECORDS_TO_COMPACT, 2 * this.#latest.size))
      this.#disk.append(FILE, [committed]);
    else {
      this.#disk.put(FILE, [...this.#latest.values()]);
      this.#written = 1;
    }
  }

  get(group: string, topic: string, partition: number): Committed | null {
    return this.#latest.get(toKey({ group, topic, partition })) ?? null;
  }

  of(group: string): readonly Committed[] {
    return [...this.#latest.values()].filter((committed) => committed.group === group);
  }
}

function toKey({
  group,
  topic,
  partition,
}: Pick<Committed, 'group' | 'topic' | 'partition'>): string {
  return `${topic}/${partition}/${group}`;
}
