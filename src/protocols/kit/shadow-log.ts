import type { LogObserver } from './stable-log.ts';

/**
 * Identifies a record in {@link ShadowLog.isDurable}. It is a pair because joining the parts would
 * cost more than the lookup.
 */
export type RecordName = readonly [kind: string | number, subject: string | number];

/**
 * A monitor's copy of one node's log. It learns which records are durable from the log itself, so
 * it does not depend on the code under test.
 */
export class ShadowLog<R> implements LogObserver<R> {
  readonly #nameOf: (record: R) => RecordName | null;
  readonly #onDurable: (record: R) => void;
  readonly #onAppended: (record: R) => void;
  readonly #onRecovered: (records: readonly R[]) => void;
  readonly #onResumed: ((records: readonly R[]) => void) | undefined;
  /** The records of the last recovery, and those that have become durable since. */
  #recovered: readonly R[] = [];
  #synced: R[] = [];
  readonly #durable = new Map<RecordName[0], Set<RecordName[1]>>();
  /** Records of this incarnation that are not durable yet, oldest first. */
  #pending: { readonly record: R; readonly position: number }[] = [];
  /** The number of appended records and of requested fsyncs, excluding recovery. */
  records = 0;
  forces = 0;
  compactions = 0;

  /** `nameOf` returns null for a record that is never looked up. */
  constructor(
    nameOf: (record: R) => RecordName | null,
    hooks: {
      readonly onAppended?: (record: R) => void;
      readonly onDurable?: (record: R) => void;
      readonly onRecovered?: (records: readonly R[]) => void;
      /**
       * Replaces `onRecovered` if no durable record was lost, and receives only the records since the
       * previous recovery. `onDurable` is not repeated for the earlier ones.
       */
      readonly onResumed?: (records: readonly R[]) => void;
    },
  ) {
    this.#nameOf = nameOf;
    this.#onResumed = hooks.onResumed;
    this.#onAppended = hooks.onAppended ?? ignore;
    this.#onDurable = hooks.onDurable ?? ignore;
    this.#onRecovered = hooks.onRecovered ?? ignore;
  }

  isDurable(kind: RecordName[0], subject: RecordName[1]): boolean {
    return this.#durable.get(kind)?.has(subject) === true;
  }

  #add(record: R): void {
    const name = this.#nameOf(record);
    if (name !== null) (this.#durable.get(name[0]) ?? this.#createSubjects(name[0])).add(name[1]);
  }

  #createSubjects(kind: RecordName[0]): Set<RecordName[1]> {
    const subjects = new Set<RecordName[1]>();
    this.#durable.set(kind, subjects);
    return subjects;
  }

  logCompacted(): void {
    this.compactions += 1;
  }

  /** The checks see the original records, so they notice a compaction that has lost something. */
  logRecovered(tail: readonly R[], compacted: number): void {
    const unsynced = this.#pending.map(({ record }) => record);
    const records = this.#recovered.concat(this.#synced, unsynced).slice(0, compacted).concat(tail);
    const known = this.#recovered.length;
    const isIntact =
      containsAt(records, this.#recovered, 0) && containsAt(records, this.#synced, known);
    const added = isIntact ? records.slice(known) : records;
    this.#recovered = records;
    this.#synced = [];
    this.#pending = [];
    if (!isIntact) this.#durable.clear();
    for (const record of added) this.#add(record);
    const onResumed = isIntact ? this.#onResumed : undefined;
    const reported = onResumed === undefined ? records : added;
    (onResumed ?? this.#onRecovered)(reported);
    for (const record of reported) this.#onDurable(record);
  }

  logAppended(record: R, position: number): void {
    this.records += 1;
    this.#pending.push({ record, position });
    this.#onAppended(record);
  }

  logForced(): void {
    this.forces += 1;
  }

  logDurable(position: number): void {
    const pending = this.#pending;
    while (pending.length > 0 && pending[0]!.position <= position) {
      const { record } = pending.shift()!;
      this.#synced.push(record);
      this.#add(record);
      this.#onDurable(record);
    }
  }
}

function containsAt<R>(records: readonly R[], part: readonly R[], offset: number): boolean {
  for (let i = 0; i < part.length; i += 1) if (records[offset + i] !== part[i]) return false;
  return true;
}

function ignore(): void {
  // The default hook does nothing.
}
