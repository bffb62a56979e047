import { getOrCreate } from '../../util/index.ts';
import { NOTHING, type Dependencies, type Dependency, type OpenVersions } from './dependency.ts';
import { Findings } from './findings.ts';
import { iterateMultiKeyReads } from './first-reads.ts';
import { WHOLE_HISTORY, type AnalysisContext } from './list-append.ts';
import type { Transaction } from './transaction.ts';
import type { TransactionFormatter } from './transaction-formatter.ts';

interface Write {
  readonly transaction: number;
  /** Whether this is the transaction's final write to the key. */
  readonly last: boolean;
}

interface RegisterRead {
  readonly transaction: number;
  readonly key: number;
  readonly value: number;
  /** Whether this is the transaction's first access to the key. */
  readonly first: boolean;
}

interface Register {
  readonly key: number;
  readonly writes: Map<number, Write>;
  /** External reads: those that returned another transaction's write or the initial value. */
  readonly reads: RegisterRead[];
}

/**
 * Infers the dependencies of a read-write register history. Each value is written once per key, so
 * every read identifies its writer. The version order is only partly known: the initial version
 * comes first, and a write follows the version that its transaction read. Returns undefined if a
 * value was written twice, or is the initial one.
 */
export function analyseRegisters(
  all: readonly Transaction[],
  initial: number,
  formatter: TransactionFormatter,
  context = WHOLE_HISTORY,
): Dependencies | undefined {
  const analyser = new RegisterAnalyser(all, initial, formatter, context);
  return analyser.collect() ? analyser.run() : undefined;
}

class RegisterAnalyser {
  readonly #all: readonly Transaction[];
  readonly #initial: number;
  readonly #formatter: TransactionFormatter;
  readonly #registers = new Map<number, Register>();
  /**
   * `#id` maps a transaction to its index in the dependency graph, or -1. `#index` is the inverse.
   */
  readonly #id: Int32Array;
  readonly #index: number[] = [];
  readonly #found: Findings;
  readonly #open: OpenVersions[] = [];
  readonly #atomicEdges: Dependency[] = [];

  constructor(
    all: readonly Transaction[],
    initial: number,
    formatter: TransactionFormatter,
    context: AnalysisContext,
  ) {
    this.#all = all;
    this.#initial = initial;
    this.#formatter = formatter;
    this.#found = new Findings(all, formatter, context.directEdges);
    this.#id = new Int32Array(all.length).fill(-1);
  }

  /** Returns whether each value has one writer. */
  collect(): boolean {
    for (const aborted of [false, true])
      for (const [index, { outcome, steps }] of this.#all.entries()) {
        if ((outcome === 'aborted') !== aborted) continue;
        const left = new Map<number, number>();
        for (const { f, key, value } of steps) if (f !== 'read') left.set(key, value);
        for (const { f, key, value } of steps) {
          if (f === 'read') continue;
          const { writes } = this.#register(key);
          const known = writes.get(value);
          // If an aborted write was retried with the same value, the value is attributed to the
          // retry.
          if (aborted && (known !== undefined || value === this.#initial)) continue;
          if (value === this.#initial || (known !== undefined && known.transaction !== index))
            return false;
          writes.set(value, { transaction: index, last: left.get(key) === value });
        }
      }
    for (const [index, transaction] of this.#all.entries())
      if (transaction.outcome === 'committed') this.#collectReads(transaction, index);
    return true;
  }

  run(): Dependencies {
    const observed = new Set<number>();
    for (const { reads, writes } of this.#registers.values())
      for (const read of reads) {
        const write = writes.get(read.value);
        if (write !== undefined) observed.add(write.transaction);
      }
    const transactions: Transaction[] = [];
    for (const [index, transaction] of this.#all.entries()) {
      const takes =
        transaction.outcome === 'committed' ||
        (transaction.outcome === 'unknown' && observed.has(index));
      if (!takes) continue;
      this.#id[index] = transactions.length;
      this.#index.push(index);
      transactions.push(transaction);
    }
    this.#found.transactionCount = transactions.length;
    for (const register of this.#registers.values()) {
      this.#checkReads(register);
      this.#link(register);
    }
    this.#linkAtomically();
    return {
      transactions,
      auxiliaryNodes: this.#found.auxiliaryNodes,
      edges: this.#found.edges,
      open: this.#open,
      atomicEdges: this.#atomicEdges,
      anomalies: this.#found.anomalies,
    };
  }

  #register(key: number): Register {
    return getOrCreate(this.#registers, key, () => ({ key, writes: new Map(), reads: [] }));
  }

  /**
   * Checks each read against the transaction's previous access to the key, and collects the
   * external reads.
   */
  #collectReads(transaction: Transaction, index: number): void {
    const last = new Map<number, { value: number; written: boolean }>();
    const written = new Map<number, Set<number>>();
    for (const { f, key, value } of transaction.steps) {
      if (f !== 'read') {
        last.set(key, { value, written: true });
        const local = written.get(key);
        if (local === undefined) written.set(key, new Set([value]));
        else local.add(value);
        continue;
      }
      const register = this.#register(key);
      const seen = value as number;
      const before = last.get(key);
      const local = written.get(key)?.has(seen) ?? false;
      if (!local && register.writes.get(seen)?.transaction === index) {
        this.#found.report(
          'G1c',
          [index],
          (t) =>
            `${t} read ${this.#version(key, seen)}, which the same transaction wrote only later`,
          ['future-read', 'circular-information-flow'],
        );
        continue;
      }
      if (before !== undefined && before.value !== seen)
        this.#found.report(
          'internal',
          [index],
          (t) =>
            `${t} read ${this.#version(key, seen)} although the same transaction had ${before.written ? 'written' : 'read'} ${this.#version(key, before.value)} before`,
        );
      if (local) continue;
      if (before === undefined) last.set(key, { value: seen, written: false });
      else if (before.value === seen) continue;
      register.reads.push({ transaction: index, key, value: seen, first: before === undefined });
    }
  }

  #version(key: number, value: number): string {
    return `${this.#formatter.key(key)} = ${this.#formatter.value(value, key)}`;
  }

  #checkReads({ key, writes, reads }: Register): void {
    for (const { transaction, value } of reads) {
      if (value === this.#initial) continue;
      const write = writes.get(value);
      if (write === undefined)
        this.#found.report(
          'garbage-read',
          [transaction],
          (t) => `${t} read ${this.#version(key, value)}, which no transaction wrote`,
        );
      else if (this.#all[write.transaction]!.outcome === 'aborted')
        this.#found.report(
          'G1a',
          [write.transaction, transaction],
          (a, t) =>
            `${t} read ${this.#version(key, value)}, which ${a} had written, but ${a} aborted`,
          ['dirty-read'],
        );
      else if (!write.last)
        this.#found.report(
          'G1b',
          [write.transaction, transaction],
          (a, t) =>
            `${t} read ${this.#version(key, value)}, an intermediate value of ${a}, which overwrote it before it committed`,
        );
    }
  }

  #link({ key, writes, reads }: Register): void {
    /** The final value that each transaction in the graph wrote to this register. */
    const left = new Map<number, number>();
    for (const [value, { transaction, last }] of writes)
      if (last && this.#id[transaction]! >= 0) left.set(this.#id[transaction]!, value);
    const readers = new Map<number, number[]>();
    for (const { transaction, value } of reads) {
      const list = readers.get(value);
      const reader = this.#id[transaction]!;
      if (list === undefined) readers.set(value, [reader]);
      else if (list.at(-1) !== reader) list.push(reader);
    }
    for (const [value, list] of readers) {
      const write = writes.get(value);
      const writer = write === undefined ? -1 : this.#id[write.transaction]!;
      for (const reader of list) this.#found.addEdge(writer, reader, 'wr', key, value, value);
      // Every write follows the initial version, and a read-modify-write follows the version that
      // it read.
      const updaters = new Map<number, number>();
      for (const reader of list) {
        const later = left.get(reader);
        if (later !== undefined && reader !== writer) updaters.set(reader, later);
      }
      if (value === this.#initial) this.#found.addAntiDependencies(list, left, key, NOTHING);
      else if (writer >= 0 && left.get(writer) === value && updaters.size > 0)
        this.#found.addAntiDependencies(list, updaters, key, value);
      if (updaters.size > 1) this.#reportLostUpdate(key, value, updaters);
    }
    if (left.size > 1) this.#open.push(toOpenVersions(key, left, readers));
  }

  #reportLostUpdate(key: number, value: number, updaters: ReadonlyMap<number, number>): void {
    const [a, b] = [...updaters.keys()] as [number, number];
    this.#found.report(
      'lost-update',
      [this.#index[a]!, this.#index[b]!],
      (first, second) =>
        `${first} and ${second} both read ${this.#version(key, value)} and both wrote ${this.#formatter.key(key)}, so one overwrote the other's update without seeing it`,
    );
  }

  /**
   * Applies atomic visibility: if a transaction read from a writer, its other reads are at least as
   * new as that writer's writes.
   */
  #linkAtomically(): void {
    const first = [...this.#registers.values()].flatMap(({ reads }) =>
      reads.filter((read) => read.first),
    );
    for (const [reader, values] of iterateMultiKeyReads(first, this.#all.length)) {
      const sources = new Set<number>();
      for (const { key, value } of values.values()) {
        const source = this.#registers.get(key)!.writes.get(value)?.transaction;
        if (source === undefined || source === reader || sources.has(source)) continue;
        sources.add(source);
        this.#requireAtomicVisibility(reader, values, source, { key, value });
      }
    }
  }

  /**
   * Adds the constraints for a `reader` that saw one write of `source`, and so must see its other
   * writes or newer versions.
   */
  #requireAtomicVisibility(
    reader: number,
    values: ReadonlyMap<number, RegisterRead>,
    source: number,
    seen: { readonly key: number; readonly value: number },
  ): void {
    const left = new Map<number, number>();
    for (const { f, key, value } of this.#all[source]!.steps)
      if (f !== 'read' && values.has(key)) left.set(key, value);
    for (const [key, written] of left) {
      const found = values.get(key)!.value;
      if (key === seen.key || found === written) continue;
      if (found === this.#initial) {
        this.#found.report(
          'fractured-read',
          [source, reader],
          (a, t) =>
            `${t} read ${this.#version(seen.key, seen.value)} from ${a}, but read the initial value of ${this.#formatter.key(key)}, although ${a} had also written ${this.#version(key, written)}`,
        );
        continue;
      }
      const owner = this.#registers.get(key)!.writes.get(found)?.transaction;
      if (owner === undefined || owner === source) continue;
      const [from, to] = [this.#id[source]!, this.#id[owner]!];
      if (from < 0 || to < 0) continue;
      this.#atomicEdges.push({
        from,
        to,
        type: 'ww',
        key,
        earlier: written,
        later: found,
        seen: { reader: this.#id[reader]!, ...seen },
      });
    }
  }
}

function toOpenVersions(
  key: number,
  left: ReadonlyMap<number, number>,
  readersOf: ReadonlyMap<number, readonly number[]>,
): OpenVersions {
  const writers = [...left.keys()];
  const values = [...left.values()];
  const readers: number[] = [];
  const read: number[] = [];
  for (const [index, value] of values.entries())
    for (const reader of readersOf.get(value) ?? []) {
      readers.push(reader);
      read.push(index);
    }
  return { key, writers, values, readers, read };
}
