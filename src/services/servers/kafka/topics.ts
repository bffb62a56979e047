import type { Disk } from '../../../sim/engine/env.ts';
import { Partition } from './partition.ts';
import { ERROR, type ErrorCode } from './records.ts';

const FILE = 'topics';
const VALID_NAME = /^[\w.-]{1,249}$/;

/** The broker's topics, with one log file per partition. */
export class Topics {
  readonly #disk: Disk;
  readonly #all = new Map<string, readonly Partition[]>();

  constructor(disk: Disk) {
    this.#disk = disk;
    const [saved = []] = disk.read(FILE) as readonly (readonly (readonly [string, number])[])[];
    for (const [name, count] of saved) this.#all.set(name, this.#partitions(name, count));
  }

  get names(): readonly string[] {
    return [...this.#all.keys()];
  }

  getPartitions(name: string): readonly Partition[] | null {
    return this.#all.get(name) ?? null;
  }

  partition(name: string, number: number): Partition | null {
    return this.#all.get(name)?.[number] ?? null;
  }

  create(name: string, partitions: number): ErrorCode {
    if (!VALID_NAME.test(name) || name === '.' || name === '..') return ERROR.invalidTopic;
    if (this.#all.has(name)) return ERROR.topicAlreadyExists;
    if (partitions < 1) return ERROR.invalidPartitions;
    this.#all.set(name, this.#partitions(name, partitions));
    this.#save();
    return ERROR.none;
  }

  delete(name: string): ErrorCode {
    const partitions = this.#all.get(name);
    if (partitions === undefined) return ERROR.unknownTopicOrPartition;
    this.#all.delete(name);
    for (const partition of partitions) partition.delete();
    this.#save();
    return ERROR.none;
  }

  #save(): void {
    this.#disk.put(
      FILE,
      [...this.#all].map(([name, { length }]) => [name, length]),
    );
  }

  #partitions(name: string, count: number): readonly Partition[] {
    return Array.from({ length: count }, (_, at) => new Partition(this.#disk, `${name}-${at}`));
  }
}
