import type { Digraph } from './components.ts';
import type { DependencyGraph } from './dependency.ts';
import { MOST_ORDER_EDGES, orderEdges, type SessionOrder } from './session-order.ts';

/** The nodes of transaction `t`: serializable, one for both; under snapshot isolation, its start and its commit. */
export interface TransactionNodes {
  readonly start: (transaction: number) => number;
  readonly commit: (transaction: number) => number;
  /** The transaction of a node, or -1 for a joint. */
  readonly owner: (node: number) => number;
}

/**
 * The graph of events of a level, and which events belong to which transaction. Its first edges are the dependencies, in
 * their order; those of `order` follow, and never become objects.
 */
export function eventsOf(
  { transactions, joints, edges }: DependencyGraph,
  order: SessionOrder | undefined,
  snapshots: boolean,
): { readonly graph: Digraph; readonly nodes: TransactionNodes } {
  const { length } = transactions;
  const nodes = snapshots ? twoNodesEach(length) : oneNodeEach(length);
  const { start, commit } = nodes;
  const most = edges.length + length * (order === undefined ? 1 : 1 + MOST_ORDER_EDGES);
  const from = new Int32Array(most);
  const to = new Int32Array(most);
  let count = 0;
  const add = (before: number, after: number): void => {
    from[count] = before;
    to[count++] = after;
  };
  for (const edge of edges)
    if (edge.type === 'rw') add(start(edge.from), commit(edge.to));
    else add(commit(edge.from), start(edge.to));
  const follows = (before: number, after: number): void => {
    add(commit(before), start(after));
  };
  const more = order === undefined ? 0 : orderEdges(transactions, order, length + joints, follows);
  if (snapshots) for (let id = 0; id < length; id += 1) add(start(id), commit(id));
  const size = (snapshots ? 2 * length : length) + joints + more;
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
