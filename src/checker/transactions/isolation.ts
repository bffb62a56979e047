import { NEVER } from '../../history/history.ts';
import type { AnomalyName } from './anomaly.ts';
import { adjacency, components, digraph, type Digraph } from './components.ts';
import { findCycles, type Cycle } from './cycles.ts';
import type { Dependencies, Dependency, DependencyType } from './dependency.ts';
import { eventsOf } from './event-graph.ts';
import { searchOrder } from './order-search.ts';
import { topologicalOrder } from './topological-order.ts';
import { VersionRules } from './version-rules.ts';

/** Isolation levels, weakest first; each line of `strongerThan` in the lattice says what implies what. */
export type IsolationLevel =
  | 'read-uncommitted'
  | 'read-committed'
  | 'read-atomic'
  | 'snapshot-isolation'
  | 'strong-session-snapshot-isolation'
  | 'strong-snapshot-isolation'
  | 'repeatable-read'
  | 'serializable'
  | 'strong-session-serializable'
  | 'strict-serializable';

export const ISOLATION_LEVELS: readonly IsolationLevel[] = [
  'read-uncommitted',
  'read-committed',
  'read-atomic',
  'snapshot-isolation',
  'strong-session-snapshot-isolation',
  'strong-snapshot-isolation',
  'repeatable-read',
  'serializable',
  'strong-session-serializable',
  'strict-serializable',
];

export type IsolationOutcome =
  | { readonly verdict: 'holds'; readonly procedure: string }
  | {
      readonly verdict: 'violated';
      readonly procedure: string;
      /** Operations that cannot all have happened as recorded, not necessarily few. */
      readonly operations: readonly number[];
    }
  | { readonly verdict: 'inconclusive'; readonly procedure: string; readonly reason: string };

/** Edges and versions that the search for an order looks at before it gives up. */
export const DEFAULT_ORDER_WORK = 400_000_000;

/** What a level would be with one event per transaction. */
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

/** Whether an anomaly that is no cycle rules a level out. */
export function rulesOut(name: AnomalyName, level: IsolationLevel): boolean {
  if (level === 'read-uncommitted') return NO_VERSION_ORDER.includes(name);
  if (level === 'read-committed') return NOT_COMMITTED.includes(name);
  return NOT_ATOMIC.includes(name) || (name === 'lost-update' && level !== 'read-atomic');
}

/** What a level asks of the order of transactions beyond reads and writes. */
export function orderOf(level: IsolationLevel): 'process' | 'realtime' | undefined {
  if (level === 'strict-serializable' || level === 'strong-snapshot-isolation') return 'realtime';
  return level.startsWith('strong-session') ? 'process' : undefined;
}

/**
 * Judges the dependencies of one history under isolation levels; what levels share is computed once. Read uncommitted wants
 * those of `committedAlone`.
 */
export class IsolationJudge {
  readonly #dependencies: Dependencies;
  readonly #work: number;
  #cycles: readonly Cycle[] | undefined;
  readonly #searched = new Map<IsolationLevel, IsolationOutcome>();
  /** By level, the order of transactions that a search ended with: most of it is right, whatever came out. */
  readonly #orders = new Map<IsolationLevel, Int32Array>();

  constructor(dependencies: Dependencies, work = DEFAULT_ORDER_WORK) {
    this.#dependencies = dependencies;
    this.#work = work;
  }

  /** A short example of every kind of cycle among the known dependencies. */
  get cycles(): readonly Cycle[] {
    this.#cycles ??= findCycles(this.#dependencies);
    return this.#cycles;
  }

  judge(level: IsolationLevel): IsolationOutcome {
    const direct = this.#dependencies.anomalies
      .filter(({ name }) => rulesOut(name, level))
      .reduce<readonly number[] | undefined>(
        (best, { operations }) =>
          best === undefined || operations.length < best.length ? operations : best,
        undefined,
      );
    if (direct !== undefined)
      return { verdict: 'violated', procedure: 'direct anomaly', operations: direct };
    if (level === 'read-uncommitted') return this.#acyclic(['ww']);
    if (level === 'read-committed') return this.#acyclic(['ww', 'wr']);
    if (level === 'read-atomic') return this.#acyclic(['ww', 'wr'], this.#dependencies.atomicEdges);
    // Without predicates, the two forbid the same.
    if (level === 'repeatable-read') return this.#search('serializable', this.#work);
    const stronger = SERIAL[level];
    if (stronger !== undefined) {
      // Most stores do more than they promise, and one event per transaction is soon put in order.
      const serial = this.#search(stronger, this.#work / 10);
      if (serial.verdict === 'holds') return serial;
    }
    return this.#search(level, this.#work);
  }

  /** Levels that only forbid cycles of writes and reads: one more kind of edge may be forced by atomicity. */
  #acyclic(types: readonly DependencyType[], more: readonly Dependency[] = []): IsolationOutcome {
    const { transactions, joints, edges } = this.#dependencies;
    const known = [...edges.filter(({ type }) => types.includes(type)), ...more];
    const graph = digraph(transactions.length + joints, known);
    const procedure = 'cycle search';
    const cycle = shortCycle(graph);
    if (cycle === undefined) return { verdict: 'holds', procedure };
    const readers = cycle.edges.flatMap((edge) => known[edge]!.seen?.reader ?? []);
    return this.#violated(procedure, [...cycle.nodes, ...readers]);
  }

  /**
   * Serializable: one event per transaction. Snapshot isolation: a start and a commit per transaction; what it depends on
   * committed before it started, and it started before what it missed committed (Cerone and Gotsman, JACM 2018).
   */
  #search(level: IsolationLevel, work: number): IsolationOutcome {
    const known = this.#searched.get(level);
    if (known !== undefined && (known.verdict !== 'inconclusive' || work < this.#work))
      return known;
    const outcome = this.#searchAnew(level, work);
    this.#searched.set(level, outcome);
    return outcome;
  }

  #searchAnew(level: IsolationLevel, work: number): IsolationOutcome {
    const snapshots = level.includes('snapshot');
    const { transactions } = this.#dependencies;
    const { graph, nodes } = eventsOf(this.#dependencies, orderOf(level), snapshots);
    const procedure = 'cycle search';
    const cycle = shortCycle(graph);
    if (cycle !== undefined) return this.#violated(procedure, cycle.nodes.map(nodes.owner));
    const rules = new VersionRules(this.#dependencies.open, transactions.length, nodes, snapshots);
    if (rules.size === 0) return { verdict: 'holds', procedure };
    const preference = new Float64Array(graph.nodes).fill(-1);
    const serial = this.#orders.get(SERIAL[level] ?? level);
    for (const [id, { invoke, complete }] of transactions.entries()) {
      // One after the other, in the middle: also a store with snapshots lets most transactions see the latest versions.
      const happened = complete === NEVER ? invoke : (invoke + complete) / 2;
      preference[nodes.start(id)] = serial?.[id] ?? happened;
      preference[nodes.commit(id)] = serial?.[id] ?? happened;
    }
    const rank = topologicalOrder(graph, preference);
    if (!snapshots) this.#orders.set(level, rank);
    const result = searchOrder(graph, rank, rules, work);
    switch (result.kind) {
      case 'order':
        return {
          verdict: 'holds',
          procedure:
            result.decisions === 0 ? 'an order as it happened' : 'search over orders of versions',
        };
      case 'contradiction':
        return this.#violated('search over orders of versions', result.nodes.map(nodes.owner));
      case 'budget':
        return {
          verdict: 'inconclusive',
          procedure: 'search over orders of versions',
          reason:
            `the order of versions of ${rules.size} keys is open, and no order was found, nor a contradiction, within ` +
            `${work} steps. Raise them with --budget (transactionWork in the library), or let transactions read a ` +
            'key before they write it: then the data tell the order.',
        };
    }
  }

  /** `ids`: transactions, and nodes that are none. */
  #violated(procedure: string, ids: readonly number[]): IsolationOutcome {
    const { transactions } = this.#dependencies;
    const own = new Set(ids.filter((id) => id >= 0 && id < transactions.length));
    const operations = [...own].map((id) => transactions[id]!.operation);
    return { verdict: 'violated', procedure, operations };
  }
}

/** Some short cycle: the shortest through one node of the smallest component that has any. */
function shortCycle(
  graph: Digraph,
): { readonly nodes: readonly number[]; readonly edges: readonly number[] } | undefined {
  const { component, cyclic } = components(graph);
  if (!cyclic) return undefined;
  const sizes = new Int32Array(graph.nodes);
  for (const one of component) sizes[one]! += 1;
  let start = -1;
  for (let node = 0; node < graph.nodes; node += 1) {
    const size = sizes[component[node]!]!;
    if (size > 1 && (start < 0 || size < sizes[component[start]!]!)) start = node;
  }
  const out = adjacency(graph.nodes, graph.from);
  const over = new Int32Array(graph.nodes).fill(-1);
  const queue = [start];
  for (const node of queue) {
    if (over[start] !== -1) break;
    for (let at = out.start[node]!; at < out.start[node + 1]!; at += 1) {
      const edge = out.edges[at]!;
      const next = graph.to[edge]!;
      if (component[next] !== component[start] || over[next] !== -1) continue;
      over[next] = edge;
      queue.push(next);
    }
  }
  const nodes: number[] = [];
  const edges: number[] = [];
  for (let node = start; nodes.length === 0 || node !== start;) {
    const edge = over[node]!;
    edges.push(edge);
    node = graph.from[edge]!;
    nodes.push(node);
  }
  return { nodes, edges };
}
