// The dependency graph needs the writer of each read. If a value is written twice, each write gets
// a distinct copy of it, and a backtracking search chooses the copy that each read returned.

import type { History } from '../../history/index.ts';
import { getOrCreate } from '../../util/index.ts';
import { analyse, getInitialList } from './analysis.ts';
import { IsolationChecker, type IsolationLevel, type IsolationOutcome } from './isolation.ts';
import type { Analysed } from './transaction-core.ts';
import { COPY_OF } from './transaction-formatter.ts';
import type { MicroOperation, Transaction } from './transaction.ts';
import { keepCommitted } from './uncommitted.ts';

const PROCEDURE = 'a search among the writers of repeated values';
/** The analysis of one micro-operation costs about this many steps of `pairingWork`. */
const WORK_PER_STEP = 20;

/** Returns one of `copies` for a read, or undefined to leave the read out. */
type Choose = (copies: readonly number[], likeliest: number) => number | undefined;

export class RepeatedValues {
  /** The analysis without the ambiguous reads. Its violations are those of the whole history too. */
  readonly certain: Analysed;
  readonly #history: History;
  readonly #kind: Analysed['kind'];
  readonly #all: readonly Transaction[];
  /** The initial value of a register, which counts as its first write. */
  readonly #initial: number | undefined;
  /** For each key and repeated value, one copy for each write, in the order of the history. */
  readonly #copies = new Map<number, Map<number, number[]>>();
  /** The number of possible writers of each ambiguous read. */
  readonly #writerCounts: number[] = [];

  constructor(history: History, kind: Analysed['kind'], all: readonly Transaction[]) {
    const { values, dialect } = history;
    this.#history = history;
    this.#kind = kind;
    this.#all = all;
    this.#initial = kind === 'rw-register' ? values.intern(dialect.initial) : undefined;
    for (const { steps } of all)
      for (const { f, key, value } of steps) {
        if (f === 'read') continue;
        const written = getOrCreate(this.#copies, key, () => new Map<number, number[]>());
        const copies = getOrCreate(written, value, () => (value === this.#initial ? [value] : []));
        copies.push(
          copies.length === 0 ? value : values.intern({ [COPY_OF]: value, copy: copies.length }),
        );
      }
    for (const written of this.#copies.values())
      for (const [value, copies] of written) if (copies.length === 1) written.delete(value);
    this.certain = this.#analyse(
      this.#rewrite((copies) => {
        this.#writerCounts.push(copies.length);
        return undefined;
      }),
    );
  }

  get hasAmbiguousReads(): boolean {
    return this.#writerCounts.length > 0;
  }

  /** A level holds if and only if it holds for some choice of writers. */
  search(level: IsolationLevel, pairingWork: number, orderWork?: number): IsolationOutcome {
    const counts = this.#writerCounts;
    const passed = { verdict: 'holds', procedure: PROCEDURE } as const;
    const likeliest = counts.map(() => 0);
    if (this.#check(level, likeliest, orderWork).verdict === 'holds') return passed;
    const cost = WORK_PER_STEP * this.#all.reduce((sum, { steps }) => sum + steps.length, 0);
    const refuting = new Set<number>();
    const choices = [0];
    for (let work = cost; work <= pairingWork; work += cost) {
      const outcome = this.#check(level, choices, orderWork);
      if (outcome.verdict === 'inconclusive') return outcome;
      if (outcome.verdict === 'holds') {
        if (choices.length === counts.length) return passed;
        choices.push(0);
        continue;
      }
      for (const operation of outcome.operations) refuting.add(operation);
      while (choices.length > 0 && ++choices[choices.length - 1]! === counts[choices.length - 1])
        choices.pop();
      if (choices.length === 0)
        return {
          verdict: 'violated',
          procedure: PROCEDURE,
          operations: [...refuting].sort((a, b) => a - b),
        };
    }
    return {
      verdict: 'inconclusive',
      procedure: PROCEDURE,
      reason:
        `${counts.length} reads returned a value that was written twice, and the search among their writers did not finish. ` +
        'Raise --budget, or write each value to a key only once, and never the initial value.',
    };
  }

  /** `choices` counts back from the likeliest writer of each read. Later reads are left out. */
  #check(
    level: IsolationLevel,
    choices: readonly number[],
    work: number | undefined,
  ): IsolationOutcome {
    let read = 0;
    const all = this.#rewrite((copies, likeliest) => {
      const choice = choices[read++];
      return choice === undefined ? undefined : copies.at((likeliest - choice) % copies.length);
    });
    const { dependencies } = this.#analyse(level === 'read-uncommitted' ? keepCommitted(all) : all);
    return new IsolationChecker(dependencies, work).check(level);
  }

  #analyse(distinct: readonly Transaction[]): Analysed {
    return analyse(this.#history, this.#kind, distinct) as Analysed;
  }

  #rewrite(choose: Choose): Transaction[] {
    const latest = new Map<readonly number[], number>();
    const rewriteList = this.#createListRewriter(choose);
    const rewriteValue = (
      f: MicroOperation['f'],
      key: number,
      value: number,
    ): number | undefined => {
      const copies = this.#copies.get(key)?.get(value);
      if (copies === undefined) return value;
      const last = latest.get(copies) ?? (value === this.#initial ? 0 : -1);
      if (f === 'read') return choose(copies, Math.max(0, last));
      latest.set(copies, last + 1);
      return copies[last + 1];
    };
    return this.#all.map((transaction) => ({
      ...transaction,
      steps: transaction.steps.flatMap(({ f, key, value }) => {
        const copy =
          typeof value === 'number' ? rewriteValue(f, key, value) : rewriteList(key, value);
        return copy === undefined ? [] : [{ f, key, value: copy } as MicroOperation];
      }),
    }));
  }

  /** A list only grows, so the nth occurrence of an element has the same writer in every read. */
  #createListRewriter(choose: Choose): (key: number, list: Int32Array) => Int32Array | undefined {
    const initialLength = getInitialList(this.#history).length;
    const chosen = new Map<readonly number[], (number | undefined)[]>();
    return (key, list) => {
      const repeated = this.#copies.get(key);
      if (repeated === undefined || repeated.size === 0) return list;
      const occurrences = new Map<number, number>();
      const elements = Array.from(list, (element, at) => {
        const copies = at < initialLength ? undefined : repeated.get(element);
        if (copies === undefined) return element;
        const nth = occurrences.get(element) ?? 0;
        occurrences.set(element, nth + 1);
        const writers = getOrCreate(chosen, copies, () => []);
        if (nth === writers.length) writers.push(choose(copies, nth));
        return writers[nth];
      });
      return elements.includes(undefined) ? undefined : Int32Array.from(elements as number[]);
    };
  }
}
