import { because, fact, tell } from '../verdict/fact.ts';
import {
  BROKEN_RULE,
  type Anomaly,
  type AnomalyAlias,
  type AnomalyName,
  type DirectAnomaly,
} from './anomaly.ts';
import { NOTHING, type Dependency, type DependencyType } from './dependency.ts';
import type { Transaction } from './transaction.ts';
import type { TransactionWords } from './transaction-words.ts';

/** Of each kind, so many are put into words: a broken store shows the same thing everywhere. */
const MOST_OF_A_KIND = 100;

/** So many edges per transaction are drawn one by one; more go through a joint. */
export const DIRECT_EDGES = 16;

/** What an analysis of a history has found so far: dependencies between transactions, and anomalies that show without them. */
export class Findings {
  readonly edges: Dependency[] = [];
  readonly anomalies: Anomaly[] = [];
  joints = 0;
  /** How many transactions take part; joints are numbered from here. */
  takingPart = 0;
  readonly #all: readonly Transaction[];
  readonly #words: TransactionWords;
  readonly #directEdges: number;
  readonly #reported = new Map<AnomalyName, number>();

  constructor(all: readonly Transaction[], words: TransactionWords, directEdges = DIRECT_EDGES) {
    this.#all = all;
    this.#words = words;
    this.#directEdges = directEdges;
  }

  /** `from` and `to`: indices among those who take part, or -1 for who does not; such an edge is none, nor is one to itself. */
  edge(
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
   * Every reader of a version missed what every one of the writers installed. Where that were too many edges, those who
   * only read share a joint; of several who read and wrote, each pair of which is a lost update, the first stands for all.
   */
  missed(
    readers: readonly number[],
    writers: ReadonlyMap<number, number>,
    key: number,
    earlier: number,
  ): void {
    if (readers.length * writers.size <= this.#directEdges * (readers.length + writers.size)) {
      for (const reader of readers)
        for (const [writer, later] of writers) this.edge(reader, writer, 'rw', key, earlier, later);
      return;
    }
    const joint = this.takingPart + this.joints;
    this.joints += 1;
    for (const [writer, later] of writers) this.edge(joint, writer, 'rw', key, earlier, later);
    let first: number | undefined;
    for (const reader of readers) {
      if (!writers.has(reader)) this.edge(reader, joint, 'rw', key, earlier, NOTHING);
      else if (first === undefined) {
        first = reader;
        for (const [writer, later] of writers) this.edge(reader, writer, 'rw', key, earlier, later);
      } else this.edge(reader, first, 'rw', key, earlier, writers.get(first)!);
    }
  }

  /** `indices`: the transactions of the whole history that `sentence` names, in its order; one may be there twice. */
  report(
    name: DirectAnomaly,
    indices: readonly number[],
    sentence: (...names: string[]) => string,
    aliases: readonly AnomalyAlias[] = [],
  ): void {
    const before = this.#reported.get(name) ?? 0;
    this.#reported.set(name, before + 1);
    if (before >= MOST_OF_A_KIND) return;
    const distinct = [...new Set(indices)];
    this.anomalies.push({
      name,
      aliases,
      operations: distinct.map((index) => this.#all[index]!.operation),
      ...tell(
        { ...fact`${sentence(...indices.map((index) => this.#words.name(index)))}`, kind: name },
        [because('rule', fact`${BROKEN_RULE[name]}`)],
      ),
    });
  }
}
