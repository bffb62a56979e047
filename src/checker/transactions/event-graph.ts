import type { Digraph } from './components.ts';
import type { DependencyGraph } from './dependency.ts';
import { emitOrderEdges, type SessionOrder } from './session-order.ts';

/**
 * Maps transactions to graph nodes. Under snapshot isolation a transaction has a start node and a
 * commit node, and under serializability one node for both.
 */
export interface TransactionNodes {
  readonly start: (transaction: number) => number;
  readonly commit: (transaction: number) => number;
  /** Returns the transaction of a node, or -1 for an auxiliary node. */
  readonly owner: (node: number) => number;
}

/**
 * Builds the graph of start and commit events for an isolation level. Its first edges correspond to
 * the dependencies by index. The edges for `order` follow, without allocating `Dependency` objects.
 */
export function buildEventGraph(
  { transactions, auxiliaryNodes, edges }: DependencyGraph,
  order: SessionOrder | undefined,
  snapshots: boolean,
): { readonly graph: Digraph; readonly nodes: TransactionNodes } {
  const { length } = transactions;
  const nodes = snapshots ? twoNodesEach(length) : oneNodeEach(length);
  const { start, commit } = nodes;
  const ordered: number[] = [];
  const follows = (before: number, after: number): void => {
    ordered.push(commit(before), start(after));
  };
  const more =
    order === undefined ? 0 : emitOrderEdges(transactions, order, length + auxiliaryNodes, follows);
  const capacity = edges.length + ordered.length / 2 + length;
  const from = new Int32Array(capacity);
  const to = new Int32Array(capacity);
  let count = 0;
  const add = (before: number, after: number): void => {
    from[count] = before;
    to[count++] = after;
  };
  for (const edge of edges)
    if (edge.type === 'rw') add(start(edge.from), commit(edge.to));
    else add(commit(edge.from), start(edge.to));
  for (let at = 0; at < ordered.length; at += 2) add(ordered[at]!, ordered[at + 1]!);
  if (snapshots) for (let id = 0; id < length; id += 1) add(start(id), commit(id));
  const size = (snapshots ? 2 * length : length) + auxiliaryNodes + more;
  return {
    graph: { nodes: size, from: from.subarray(0, count), to: to.subarray(0, count) },
    nodes,
  };
}

function oneNodeEach(transactions: number): TransactionNodes {
  const same = (id: number): number => id;
  return { start: same, commit: same, owner: (node) => (node < transactions ? node : -1) };
}

function twoNodesEach(transactions: number): TransactionNodes {
  return {
    start: (id) => (id < transactions ? 2 * id : id + transactions),
    commit: (id) => (id < transactions ? 2 * id + 1 : id + transactions),
    owner: (node) => (node < 2 * transactions ? node >> 1 : -1),
  };
}
