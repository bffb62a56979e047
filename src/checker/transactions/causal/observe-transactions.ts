import type { History } from '../../../history/index.ts';
import { addToGroup, getOrCreate } from '../../../util/index.ts';
import { getInitialList } from '../analysis.ts';
import type { DirectAnomaly } from '../anomaly.ts';
import { addTitle } from '../describe-anomaly.ts';
import { Findings } from '../findings.ts';
import type { Transaction } from '../transaction.ts';
import { TransactionFormatter } from '../transaction-formatter.ts';
import { INITIAL, type Observation, type ObservedHistory, type Read } from './observations.ts';

const WRITE_NOUNS = { register: 'write', list: 'append', set: 'addition' } as const;

/**
 * Finds the writers behind each read of a transactional history, or returns the reason why it
 * cannot. Unlike the isolation levels, this does not assume that the reads of a list are prefixes of
 * each other: concurrent appends may become visible in any order.
 */
export function observeTransactions(
  history: History,
  all: readonly Transaction[],
  type: Read['type'],
): ObservedHistory | string {
  const observer = new TransactionObserver(history, all, type);
  return observer.findRepeatedElement() ?? observer.observe();
}

class TransactionObserver {
  readonly #history: History;
  readonly #all: readonly Transaction[];
  readonly #type: Read['type'];
  readonly #formatter: TransactionFormatter;
  readonly #found: Findings;
  readonly #initial: number;
  readonly #initialElements: readonly number[];
  /** By key and value, the writers that others may see. */
  readonly #writers = new Map<number, Map<number, number[]>>();

  constructor(history: History, all: readonly Transaction[], type: Read['type']) {
    this.#history = history;
    this.#all = all;
    this.#type = type;
    this.#formatter = new TransactionFormatter(history, all);
    this.#found = new Findings(all, this.#formatter);
    this.#initial = history.values.intern(history.dialect.initial);
    this.#initialElements = getInitialList(history);
    for (const [id, { outcome, steps }] of all.entries()) {
      if (outcome === 'aborted') continue;
      const written = new Map<number, number[]>();
      for (const { f, key, value } of steps) if (f !== 'read') addToGroup(written, key, value);
      for (const [key, values] of written)
        for (const value of type === 'register' ? values.slice(-1) : values)
          addToGroup(this.#getWriters(key), value, id);
    }
  }

  #getWriters(key: number): Map<number, number[]> {
    return getOrCreate(this.#writers, key, () => {
      const initial = this.#type === 'register' ? [this.#initial] : this.#initialElements;
      return new Map(initial.map((value) => [value, [INITIAL]]));
    });
  }

  findRepeatedElement(): string | undefined {
    if (this.#type === 'register') return undefined;
    for (const [key, byElement] of this.#writers)
      for (const [element, [, second]] of byElement)
        if (second !== undefined)
          return `#${second} added ${this.#describe(key, element)} a second time, so the writer of a read is ambiguous; add each element to a key only once`;
    return undefined;
  }

  observe(): ObservedHistory {
    const observations: Observation[] = [];
    for (let id = 0; id < this.#all.length && this.#found.anomalies.length === 0; id += 1)
      observations.push(this.#observeTransaction(id));
    const [misread] = this.#found.anomalies;
    return {
      observations,
      misread: misread && addTitle(misread),
      describeWrite: (id, key) =>
        `the ${WRITE_NOUNS[this.#type]} of ${this.#formatter.value(this.#listWrites(id, key).at(-1)!, key)} to ${this.#formatter.key(key)}`,
    };
  }

  #observeTransaction(id: number): Observation {
    const { operation, process, invoke, precedesFrom, steps } = this.#all[id]!;
    const written = new Map<number, number[]>();
    const reads: Read[] = [];
    for (const { f, key, value } of steps) {
      const own = written.get(key) ?? [];
      if (f !== 'read') addToGroup(written, key, value);
      else if (this.#type !== 'register') reads.push(this.#readCollection(id, key, value, own));
      else if (own.length === 0)
        reads.push({ type: 'register', key, writers: this.#findSources(id, key, value as number) });
      else if (own.at(-1) !== value)
        this.#report(
          'internal',
          [id],
          `${this.#describe(key, value as number)} after it had written ${this.#describe(key, own.at(-1)!)}`,
        );
    }
    // An aborted transaction has no reads, no readers and no successor, so it constrains nothing.
    return {
      operation,
      process,
      invoke,
      precedesFrom,
      writtenKeys: [...written.keys()],
      reads: reads.slice(),
    };
  }

  /** Returns the writers of a value, and reports the read if it cannot have seen any. */
  #findSources(reader: number, key: number, value: number): readonly number[] {
    const writers = this.#getWriters(key).get(value) ?? [];
    if (writers.some((writer) => writer !== reader) || this.#found.anomalies.length > 0)
      return writers;
    const what = this.#describe(key, value);
    const writer =
      writers[0] ?? this.#all.findIndex((_, id) => this.#listWrites(id, key).includes(value));
    if (writer < 0) this.#report('garbage-read', [reader], `${what}, which no transaction wrote`);
    else if (writer === reader) this.#report('G1c', [reader], `${what}, which it wrote only later`);
    else if (this.#all[writer]!.outcome === 'aborted')
      this.#report('G1a', [reader, writer], `${what} from #${writer}, which aborted`);
    else
      this.#report(
        'G1b',
        [reader, writer],
        `${what}, which #${writer} overwrote before it committed`,
      );
    return [];
  }

  /** A collection has its initial elements, all those of each visible writer, and then its reader's. */
  #readCollection(
    reader: number,
    key: number,
    result: number | Int32Array,
    own: readonly number[],
  ): Read {
    const elements = typeof result === 'number' ? this.#decodeSet(result) : result;
    const describe = (): string =>
      `${this.#formatter.key(key)} as ${this.#formatter.list(elements)}`;
    const position = new Map<number, number>();
    const writers = new Set<number>();
    for (const element of elements) {
      position.set(element, position.size);
      if (!own.includes(element))
        writers.add(this.#findSources(reader, key, element)[0] ?? INITIAL);
    }
    writers.delete(INITIAL);
    const contains = (part: readonly number[], start = position.get(part[0]!) ?? 0): boolean =>
      part.every((element, at) =>
        this.#type === 'list' ? elements[start + at] === element : position.has(element),
      );
    if (position.size < elements.length) this.#report('duplicate-elements', [reader], describe());
    if (!contains(this.#initialElements, 0))
      this.#report(
        'garbage-read',
        [reader],
        `${describe()}, which does not extend its initial value`,
      );
    if (!contains(own, elements.length - own.length))
      this.#report(
        'internal',
        [reader],
        `${describe()} after it had added ${this.#formatter.list(own)}`,
      );
    for (const writer of writers) {
      const added = this.#listWrites(writer, key);
      if (!contains(added))
        this.#report(
          'fractured-read',
          [reader, writer],
          `${describe()}, although #${writer} added ${this.#formatter.list(added)} as a whole`,
        );
    }
    return { type: this.#type, key, writers: [...writers] };
  }

  #decodeSet(code: number): Int32Array {
    const { values } = this.#history;
    const elements = values.decode(code);
    return Int32Array.from(Array.isArray(elements) ? elements : [], (element) =>
      values.intern(element),
    );
  }

  #listWrites(id: number, key: number): number[] {
    const written: number[] = [];
    for (const step of this.#all[id]!.steps)
      if (step.f !== 'read' && step.key === key) written.push(step.value);
    return written;
  }

  #describe(key: number, value: number): string {
    const [name, text] = [this.#formatter.key(key), this.#formatter.value(value, key)];
    return this.#type === 'register' ? `${name} = ${text}` : `${text} in ${name}`;
  }

  /** `involved` starts with the reader. */
  #report(name: DirectAnomaly, involved: readonly number[], what: string): void {
    this.#found.report(name, involved, (reader) => `${reader} read ${what}`);
  }
}
