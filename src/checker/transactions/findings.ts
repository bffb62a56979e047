import { because, fact, renderViolation } from '../verdict/fact.ts';
import {
  BROKEN_RULE,
  type Anomaly,
  type AnomalyAlias,
  type AnomalyName,
  type DirectAnomaly,
} from './anomaly.ts';
import { NOTHING, type Dependency, type DependencyType } from './dependency.ts';
import type { Transaction } from './transaction.ts';
import type { TransactionFormatter } from './transaction-formatter.ts';

/**
 * The maximum number of anomalies of one kind that are described, because a faulty store repeats
 * the same anomaly many times.
 */
const MAX_PER_KIND = 100;

/**
 * The maximum average number of direct rw edges per transaction for one version. Above it, they go
 * through an auxiliary node.
 */
export const DIRECT_EDGES = 16;

/** Accumulates the dependency edges and the non-cycle anomalies while a history is analysed. */
export class Findings {
  readonly edges: Dependency[] = [];
  readonly anomalies: Anomaly[] = [];
  auxiliaryNodes = 0;
  /**
   * The number of transactions in the graph, which is also the number of the first auxiliary node.
   */
  transactionCount = 0;
  readonly #all: readonly Transaction[];
  readonly #formatter: TransactionFormatter;
  readonly #directEdges: number;
  readonly #reported = new Map<AnomalyName, number>();

  constructor(
    all: readonly Transaction[],
    formatter: TransactionFormatter,
    directEdges = DIRECT_EDGES,
  ) {
    this.#all = all;
    this.#formatter = formatter;
    this.#directEdges = directEdges;
  }

  /**
   * Adds an edge. It ignores self-loops, and edges with an endpoint of -1, which marks a
   * transaction outside the graph.
   */
  addEdge(
    from: number,
    to: number,
    type: DependencyType,
    key: number,
    earlier: number,
    later: number,
  ): void {
    if (from >= 0 && to >= 0 && from !== to)
      this.edges.push({ from, to, type, key, earlier, later });
  }

  /**
   * Adds rw edges from every reader of a version to every later writer. If that is too many edges,
   * the pure readers share an auxiliary node. Readers that also wrote are pairwise lost updates, so
   * the first one represents them all.
   */
  addAntiDependencies(
    readers: readonly number[],
    writers: ReadonlyMap<number, number>,
    key: number,
    earlier: number,
  ): void {
    if (readers.length * writers.size <= this.#directEdges * (readers.length + writers.size)) {
      for (const reader of readers)
        for (const [writer, later] of writers)
          this.addEdge(reader, writer, 'rw', key, earlier, later);
      return;
    }
    const auxiliary = this.transactionCount + this.auxiliaryNodes;
    this.auxiliaryNodes += 1;
    for (const [writer, later] of writers)
      this.addEdge(auxiliary, writer, 'rw', key, earlier, later);
    let first: number | undefined;
    for (const reader of readers) {
      if (!writers.has(reader)) this.addEdge(reader, auxiliary, 'rw', key, earlier, NOTHING);
      else if (first === undefined) {
        first = reader;
        for (const [writer, later] of writers)
          this.addEdge(reader, writer, 'rw', key, earlier, later);
      } else this.addEdge(reader, first, 'rw', key, earlier, writers.get(first)!);
    }
  }

  /**
   * Records an anomaly. `describe` receives the labels of the transactions at `indices`, which may
   * contain duplicates.
   */
  report(
    name: DirectAnomaly,
    indices: readonly number[],
    describe: (...names: string[]) => string,
    aliases: readonly AnomalyAlias[] = [],
  ): void {
    const before = this.#reported.get(name) ?? 0;
    this.#reported.set(name, before + 1);
    if (before >= MAX_PER_KIND) return;
    const distinct = [...new Set(indices)];
    this.anomalies.push({
      name,
      aliases,
      operations: distinct.map((index) => this.#all[index]!.operation),
      ...renderViolation(
        {
          ...fact`${describe(...indices.map((index) => this.#formatter.name(index)))}`,
          kind: name,
        },
        [because('rule', fact`${BROKEN_RULE[name]}`)],
      ),
    });
  }
}
