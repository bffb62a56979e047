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
  readonly #durable = new Map<RecordName[0], Set<RecordName[1]>>();
  /** Records of this incarnation that are not durable yet, oldest first. */
  #pending: { readonly record: R; readonly position: number }[] = [];
  /** The number of appended records and of requested fsyncs, excluding recovery. */
  records = 0;
  forces = 0;

  /** `nameOf` returns null for a record that is never looked up. */
  constructor(
    nameOf: (record: R) => RecordName | null,
    hooks: {
      readonly onAppended?: (record: R) => void;
      readonly onDurable?: (record: R) => void;
      readonly onRecovered?: (records: readonly R[]) => void;
    },
  ) {
    this.#nameOf = nameOf;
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

  logRecovered(records: readonly R[]): void {
    this.#pending = [];
    this.#durable.clear();
    for (const record of records) this.#add(record);
    this.#onRecovered(records);
    for (const record of records) this.#onDurable(record);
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
      this.#add(record);
      this.#onDurable(record);
    }
  }
}

function ignore(): void {
  // The default hook does nothing.
}
