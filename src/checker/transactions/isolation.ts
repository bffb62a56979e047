import { NEVER } from '../../history/index.ts';
import { LEVEL_TABLE, type IsolationLevel } from '../consistency/lattice/consistency.ts';
import type { AnomalyName } from './anomaly.ts';
import { createDigraph, findShortCycle } from './components.ts';
import { findCycles, type Cycle } from './cycles.ts';
import type { Dependencies, Dependency, DependencyType } from './dependency.ts';
import { buildEventGraph } from './event-graph.ts';
import { searchOrder } from './order-search.ts';
import { sortTopologically } from './topological-order.ts';
import { VersionRules } from './version-rules.ts';

export type { IsolationLevel };

export type IsolationOutcome =
  | { readonly verdict: 'holds'; readonly procedure: string }
  | {
      readonly verdict: 'violated';
      readonly procedure: string;
      /** The operations of a counterexample, which has not been minimized. */
      readonly operations: readonly number[];
    }
  | { readonly verdict: 'inconclusive'; readonly procedure: string; readonly reason: string };

/** The default number of edges and versions that the version-order search may visit. */
export const DEFAULT_ORDER_WORK = 400_000_000;

/** Maps each snapshot isolation level to the serializable level that implies it. */
const SERIAL: Partial<Record<IsolationLevel, IsolationLevel>> = {
  'snapshot-isolation': 'serializable',
  'strong-session-snapshot-isolation': 'strong-session-serializable',
  'strong-snapshot-isolation': 'strict-serializable',
};

const NO_VERSION_ORDER: readonly AnomalyName[] = [
  'garbage-read',
  'duplicate-elements',
  'incompatible-order',
];
const NOT_COMMITTED: readonly AnomalyName[] = [
  ...NO_VERSION_ORDER,
  'G1a',
  'G1b',
  'G1c',
  'dirty-update',
];
const NOT_ATOMIC: readonly AnomalyName[] = [...NOT_COMMITTED, 'internal', 'fractured-read'];

/** Whether an isolation level forbids a non-cycle anomaly. */
export function rulesOut(name: AnomalyName, level: IsolationLevel): boolean {
  if (level === 'read-uncommitted') return NO_VERSION_ORDER.includes(name);
  if (level === 'read-committed') return NOT_COMMITTED.includes(name);
  return NOT_ATOMIC.includes(name) || (name === 'lost-update' && level !== 'read-atomic');
}

/** Returns the order that a level requires in addition to the data dependencies, if any. */
export function getRequiredOrder(level: IsolationLevel): 'process' | 'realtime' | undefined {
  const { order } = LEVEL_TABLE[level];
  if (order === 'real-time') return 'realtime';
  return order === 'session' ? 'process' : undefined;
}

/**
 * Checks the dependency graph of one history against isolation levels, and caches the work that
 * levels share. For read uncommitted, pass the dependencies of `keepCommitted()`.
 */
export class IsolationChecker {
  readonly #dependencies: Dependencies;
  readonly #work: number;
  #cycles: readonly Cycle[] | undefined;
  readonly #searched = new Map<IsolationLevel, IsolationOutcome>();
  /**
   * The transaction order at which each level's search ended. Even after a failure, it is a good
   * first guess for another level.
   */
  readonly #orders = new Map<IsolationLevel, Int32Array>();

  constructor(dependencies: Dependencies, work = DEFAULT_ORDER_WORK) {
    this.#dependencies = dependencies;
    this.#work = work;
  }

  /** One short example of each kind of cycle in the known dependencies. */
  get cycles(): readonly Cycle[] {
    this.#cycles ??= findCycles(this.#dependencies);
    return this.#cycles;
  }

  check(level: IsolationLevel): IsolationOutcome {
    const direct = this.#dependencies.anomalies
      .filter(({ name }) => rulesOut(name, level))
      .reduce<readonly number[] | undefined>(
        (best, { operations }) =>
          best === undefined || operations.length < best.length ? operations : best,
        undefined,
      );
    if (direct !== undefined)
      return {
        verdict: 'violated',
        procedure: 'a scan for non-cycle anomalies',
        operations: direct,
      };
    if (level === 'read-uncommitted') return this.#checkAcyclic(['ww']);
    if (level === 'read-committed') return this.#checkAcyclic(['ww', 'wr']);
    if (level === 'read-atomic')
      return this.#checkAcyclic(['ww', 'wr'], this.#dependencies.atomicEdges);
    // Without predicate reads, repeatable read and serializability forbid the same anomalies.
    if (level === 'repeatable-read') return this.#search('serializable', this.#work);
    const stronger = SERIAL[level];
    if (stronger !== undefined) {
      // Try serializability first with a small budget: it is cheaper to check, and many stores are
      // stronger than they claim.
      const serial = this.#search(stronger, this.#work / 10);
      if (serial.verdict === 'holds') return serial;
    }
    return this.#search(level, this.#work);
  }

  /**
   * Checks a level that only forbids cycles of the given edge types. `more` adds the edges that
   * atomic visibility forces.
   */
  #checkAcyclic(
    types: readonly DependencyType[],
    more: readonly Dependency[] = [],
  ): IsolationOutcome {
    const { transactions, auxiliaryNodes, edges } = this.#dependencies;
    const known = [...edges.filter(({ type }) => types.includes(type)), ...more];
    const graph = createDigraph(transactions.length + auxiliaryNodes, known);
    const procedure = 'cycle search';
    const cycle = findShortCycle(graph);
    if (cycle === undefined) return { verdict: 'holds', procedure };
    const readers = cycle.edges.flatMap((edge) => known[edge]!.seen?.reader ?? []);
    return this.#violated(procedure, [...cycle.nodes, ...readers]);
  }

  /**
   * Searches for an order of events. Serializability has one event per transaction. Snapshot
   * isolation has a start and a commit: a transaction starts after its ww and wr predecessors
   * commit, and before its rw successors commit (Cerone and Gotsman, JACM 2018).
   */
  #search(level: IsolationLevel, work: number): IsolationOutcome {
    const known = this.#searched.get(level);
    if (known !== undefined && (known.verdict !== 'inconclusive' || work < this.#work))
      return known;
    const outcome = this.#searchUncached(level, work);
    this.#searched.set(level, outcome);
    return outcome;
  }

  #searchUncached(level: IsolationLevel, work: number): IsolationOutcome {
    const snapshots = level.includes('snapshot');
    const { transactions } = this.#dependencies;
    const { graph, nodes } = buildEventGraph(
      this.#dependencies,
      getRequiredOrder(level),
      snapshots,
    );
    const procedure = 'cycle search';
    const cycle = findShortCycle(graph);
    if (cycle !== undefined) return this.#violated(procedure, cycle.nodes.map(nodes.owner));
    const rules = new VersionRules(this.#dependencies.open, transactions.length, nodes, snapshots);
    if (rules.size === 0) return { verdict: 'holds', procedure };
    const preference = new Float64Array(graph.nodes).fill(-1);
    const serial = this.#orders.get(SERIAL[level] ?? level);
    for (const [id, { invoke, complete }] of transactions.entries()) {
      // Start from a serial order by interval midpoints. Even under snapshot isolation, most
      // transactions see the latest versions.
      const happened = complete === NEVER ? invoke : (invoke + complete) / 2;
      preference[nodes.start(id)] = serial?.[id] ?? happened;
      preference[nodes.commit(id)] = serial?.[id] ?? happened;
    }
    const rank = sortTopologically(graph, preference);
    if (!snapshots) this.#orders.set(level, rank);
    const result = searchOrder(graph, rank, rules, work);
    switch (result.kind) {
      case 'order':
        return {
          verdict: 'holds',
          procedure:
            result.decisions === 0 ? 'verifying the recorded order' : 'search over version orders',
        };
      case 'contradiction':
        return this.#violated('search over version orders', result.nodes.map(nodes.owner));
      case 'budget':
        return {
          verdict: 'inconclusive',
          procedure: 'search over version orders',
          reason:
            `the version order of ${rules.size} keys is unknown, and the search did not finish within ` +
            `${work} steps. Raise --budget (transactionWork in the library), or make transactions read each ` +
            'key before they write it, which reveals the version order.',
        };
    }
  }

  /** `ids` may include auxiliary graph nodes, which are filtered out. */
  #violated(procedure: string, ids: readonly number[]): IsolationOutcome {
    const { transactions } = this.#dependencies;
    const involved = new Set(ids.filter((id) => id >= 0 && id < transactions.length));
    const operations = [...involved].map((id) => transactions[id]!.operation);
    return { verdict: 'violated', procedure, operations };
  }
}
