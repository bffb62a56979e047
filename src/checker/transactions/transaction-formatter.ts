import { canonicalJson, type History } from '../../history/index.ts';
import { because, fact, type Fact } from '../verdict/fact.ts';
import { visible } from '../../util/index.ts';
import { NOTHING, type Dependency } from './dependency.ts';
import type { Transaction } from './transaction.ts';

const MAX_ELEMENTS = 24;
const SHOWN_AT_END = 8;

/** The member of a stand-in for a repeated value that holds the code of that value. */
export const COPY_OF = 'splitbrain:copy-of';

/** Formats transactions, values and dependencies for explanations. */
export class TransactionFormatter {
  readonly #history: History;
  readonly #all: readonly Transaction[];

  constructor(history: History, all: readonly Transaction[]) {
    this.#history = history;
    this.#all = all;
  }

  /** With its key, the initial value of a register is shown as it was recorded. */
  value(code: number, key?: number): string {
    const { values, columns, dialect } = this.#history;
    const copy = values.decode(code) as { [COPY_OF]?: number } | null | undefined;
    const own = copy?.[COPY_OF] ?? code;
    const recorded =
      key !== undefined && values.decode(own) === dialect.initial
        ? columns.initialValues?.get(values.text(key))
        : undefined;
    return recorded === undefined ? values.text(own) : canonicalJson(recorded);
  }

  /** Formats a key as `x`, or as `key 3` if it could be mistaken for a value. */
  key(code: number, prefix = 'key '): string {
    const key: unknown = this.#history.values.decode(code);
    return typeof key === 'string' ? visible(key) : prefix + this.value(code);
  }

  /** Formats a list, omitting the middle of a long one. */
  list(elements: Iterable<number>): string {
    const codes = [...elements];
    const text = (some: readonly number[]): string =>
      some.map((code) => this.value(code)).join(' ');
    if (codes.length <= MAX_ELEMENTS) return `[${text(codes)}]`;
    return `[${text(codes.slice(0, 3))} ... ${text(codes.slice(-SHOWN_AT_END))}] (${codes.length} elements)`;
  }

  /** Returns the label of a transaction, such as `#41`. */
  name(index: number): string {
    return `#${this.#all[index]!.operation}`;
  }

  /** Returns the index in the history of the transaction at `index`. */
  operation(index: number): number {
    return this.#all[index]!.operation;
  }

  /** Formats a whole transaction: `#41 (process 3): append x 1, read y → [2]`. */
  formatTransaction(index: number): string {
    const transaction = this.#all[index]!;
    const process = this.#history.columns.processes[transaction.process]!;
    const steps = transaction.steps.map((step) => {
      const value =
        typeof step.value === 'number' ? this.value(step.value, step.key) : this.list(step.value);
      return step.f === 'read'
        ? `read ${this.key(step.key, '')} → ${value}`
        : `${step.f} ${this.key(step.key, '')} ${value}`;
    });
    const outcome = { committed: '', aborted: ', aborted', unknown: ', outcome unknown' };
    return `${this.name(index)} (process ${process}${outcome[transaction.outcome]}): ${steps.join(', ')}`;
  }

  /**
   * Formats the transactions with these history indices as the indented lines of an explanation.
   */
  lines(operations: readonly number[]): string[] {
    const wanted = new Set(operations);
    const found = this.#all.flatMap(({ operation }, index) =>
      wanted.has(operation) ? [index] : [],
    );
    return found.map((index) => `    ${this.formatTransaction(index)}`);
  }

  /** Describes an rw edge by the write that its reader missed. */
  describeMissedWrite({ from, to, key, earlier, later }: Dependency, lists: boolean): string {
    const [reader, writer] = [this.name(from), this.name(to)];
    return lists
      ? `${reader} read ${this.key(key)} without ${this.value(later, key)}, which ${writer} had appended`
      : `${reader} read ${this.key(key)} = ${this.#version(earlier, key)} and missed the value ${this.value(later, key)} that ${writer} wrote`;
  }

  /** Describes a wr edge by what its reader saw: `#5 read x = 1, which #2 wrote`. */
  read({ from, to, key, later }: Dependency, lists: boolean): string {
    const [writer, reader, value] = [this.name(from), this.name(to), this.value(later, key)];
    return lists
      ? `${reader} read ${this.key(key)} containing ${value}, which ${writer} appended`
      : `${reader} read ${this.key(key)} = ${value}, which ${writer} wrote`;
  }

  #version(code: number, key: number): string {
    return this.value(
      code === NOTHING ? this.#history.values.intern(this.#history.dialect.initial) : code,
      key,
    );
  }

  /** Explains why the edge orders `from` before `to`. */
  explainEdge(edge: Dependency, lists: boolean): Fact {
    const { from, to, type, earlier, later, seen } = edge;
    const [a, b, key] = [this.name(from), this.name(to), this.key(edge.key)];
    if (seen !== undefined) {
      const reader = this.name(seen.reader);
      return because(
        'seen together',
        fact`${a} comes before ${b}: ${reader} read ${this.key(seen.key)} = ${this.value(seen.value, seen.key)} from ${a}, so it also saw ${a}'s ${key} = ${this.value(earlier, edge.key)}, and the ${key} = ${this.value(later, edge.key)} that it read from ${b} must be newer (ww)`,
      );
    }
    switch (type) {
      case 'process':
        return because(
          type,
          fact`${a} comes before ${b}: the same process ran them in this order (process order)`,
        );
      case 'realtime':
        return because(
          type,
          fact`${a} comes before ${b}: it had completed before ${b} was invoked (real-time order)`,
        );
      case 'wr':
        return lists
          ? because(
              type,
              fact`${a} comes before ${b}: ${b} read ${key} containing ${this.value(later, edge.key)}, which ${a} appended (wr)`,
            )
          : because(
              type,
              fact`${a} comes before ${b}: ${b} read ${key} = ${this.value(later, edge.key)}, which ${a} wrote (wr)`,
            );
      case 'ww':
        return lists
          ? because(
              type,
              fact`${a} comes before ${b}: ${b} appended ${this.value(later, edge.key)} to ${key} after ${this.value(earlier, edge.key)}, which ${a} appended (ww)`,
            )
          : because(
              type,
              fact`${a} comes before ${b}: ${b} overwrote ${key} = ${this.value(earlier, edge.key)}, which ${a} wrote, with ${this.value(later, edge.key)} (ww)`,
            );
      case 'rw':
        return lists
          ? because(
              type,
              fact`${a} comes before ${b}: ${a} read ${key} without ${this.value(later, edge.key)}, which ${b} appended (rw)`,
            )
          : because(
              type,
              fact`${a} comes before ${b}: ${a} read ${key} = ${this.#version(earlier, edge.key)}, which ${b} overwrote with ${this.value(later, edge.key)} (rw)`,
            );
    }
  }
}
