import { NEVER, type History } from '../../history/index.ts';
import { analyse, type TransactionAnalysis } from './analysis.ts';
import { IsolationChecker, type IsolationLevel } from './isolation.ts';
import type { Transaction } from './transaction.ts';

export type Analysed = Extract<TransactionAnalysis, { kind: 'list-append' | 'rw-register' }>;

export interface TransactionCore {
  readonly transactions: readonly Transaction[];
  readonly analysis: Analysed;
  readonly minimal: boolean;
}

/** The search budget for one shrinking trial, in steps. */
const TRIAL_WORK = 2_000_000;
/** The maximum number of shrinking trials per counterexample. */
const MAX_TRIALS = 400;
/** The largest set of transactions from which shrinking may start. */
const MAX_TRANSACTIONS = 2_000;

/**
 * Finds a small set of transactions that violates an isolation level whatever the others did. A
 * value written outside the set is assumed only to have been written at some time.
 */
export class TransactionCores {
  readonly #history: History;
  readonly #whole: Analysed;
  /** For each key, maps a value to the transaction that wrote it. */
  readonly #writers = new Map<number, Map<number, Transaction>>();
  /** For each list, the transaction with the longest read, which determines the version order. */
  readonly #longest = new Map<number, { transaction: Transaction; length: number }>();

  constructor(history: History, whole: Analysed) {
    this.#history = history;
    this.#whole = whole;
    for (const transaction of whole.all)
      for (const { f, key, value } of transaction.steps)
        if (f !== 'read') {
          const writers = this.#writers.get(key);
          if (writers === undefined) this.#writers.set(key, new Map([[value, transaction]]));
          else if (transaction.outcome !== 'aborted' || !writers.has(value))
            writers.set(value, transaction);
        } else if (
          typeof value !== 'number' &&
          value.length > (this.#longest.get(key)?.length ?? -1)
        )
          this.#longest.set(key, { transaction, length: value.length });
  }

  /** Whether any read in the history returned this list element. */
  isRead(key: number, element: number): boolean {
    const longest = this.#longest.get(key)?.transaction;
    return (
      longest?.steps.some(
        (step) =>
          step.f === 'read' &&
          step.key === key &&
          typeof step.value !== 'number' &&
          step.value.includes(element),
      ) ?? false
    );
  }

  /**
   * Shrinks a counterexample, starting from the operations in `suspects`. Returns undefined if it
   * cannot be reduced to a small set.
   */
  find(level: IsolationLevel, suspects: readonly number[]): TransactionCore | undefined {
    const wanted = new Set(suspects);
    const { all } = this.#whole;
    const named = all.filter(({ operation }) => wanted.has(operation));
    for (const candidates of [named, this.#withReaders(named), all])
      if (candidates.length <= MAX_TRANSACTIONS && this.#violates(level, candidates))
        return this.#reduce(level, candidates);
    return undefined;
  }

  #withReaders(some: readonly Transaction[]): Transaction[] {
    const more = new Set(some);
    for (const { steps } of some)
      for (const { key } of steps) {
        const reader = this.#longest.get(key)?.transaction;
        if (reader !== undefined) more.add(reader);
      }
    return [...more].sort((a, b) => a.operation - b.operation);
  }

  /**
   * Removes chunks of half the transactions, then a quarter, down to one, while the rest still
   * violates the level.
   */
  #reduce(level: IsolationLevel, start: readonly Transaction[]): TransactionCore {
    let current = start;
    let trials = 0;
    for (let size = current.length >> 1; size > 0;) {
      let changed = false;
      for (let at = current.length; at > 0 && trials < MAX_TRIALS;) {
        const from = Math.max(0, at - size);
        const rest = [...current.slice(0, from), ...current.slice(at)];
        at = from;
        trials += 1;
        if (rest.length === 0 || !this.#violates(level, rest)) continue;
        current = rest;
        changed = true;
      }
      if (size > 1) size >>= 1;
      else if (!changed || trials >= MAX_TRIALS) break;
    }
    const analysis = this.#analyseSubset(current) as Analysed;
    return { transactions: current, analysis, minimal: trials < MAX_TRIALS };
  }

  #violates(level: IsolationLevel, some: readonly Transaction[]): boolean {
    const part = this.#analyseSubset(some);
    if (part.kind === 'not judged') return false;
    return new IsolationChecker(part.dependencies, TRIAL_WORK).check(level).verdict === 'violated';
  }

  #analyseSubset(some: readonly Transaction[]): TransactionAnalysis {
    const { kind } = this.#whole;
    return analyse(this.#history, kind, kind === 'list-append' ? some : this.#withSources(some), {
      writtenElsewhere: (key, value) => this.#writers.get(key)?.has(value) ?? false,
    });
  }

  /**
   * Adds a synthetic transaction for each value that was read but written outside the set. It has
   * that single write and an unknown time.
   */
  #withSources(some: readonly Transaction[]): Transaction[] {
    const present = new Set(some.map(({ operation }) => operation));
    const sources = new Map<string, Transaction>();
    for (const { steps, outcome } of some)
      for (const { f, key, value } of steps) {
        if (f !== 'read' || typeof value !== 'number' || outcome !== 'committed') continue;
        const writer = this.#writers.get(key)?.get(value);
        if (writer === undefined || present.has(writer.operation)) continue;
        sources.set(`${key} ${value}`, {
          operation: writer.operation,
          process: -1 - sources.size,
          outcome: 'unknown',
          steps: [{ f: 'write', key, value }],
          invoke: -1,
          complete: NEVER,
          precedesFrom: NEVER,
        });
      }
    return [...some, ...sources.values()];
  }
}
