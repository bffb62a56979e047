import { NEVER } from '../../history/index.ts';
import { ClientOrder } from './client-order.ts';
import type { Transaction } from './transaction.ts';

/** An order that an isolation level may require in addition to the data dependencies. */
export type SessionOrder = 'process' | 'realtime';

/** Receives one edge of process or real-time order. */
export type Follows = (from: number, to: number, type: SessionOrder) => void;

/**
 * Whether `a` completed before `b` started. A transaction with an unknown outcome never completes.
 */
export const endedBefore = (a: Transaction, b: Transaction): boolean =>
  a.complete !== NEVER && a.complete < b.invoke;

/**
 * Emits the edges of process order, or of real-time order, which includes it. Returns the number of
 * auxiliary nodes used.
 */
export function emitOrderEdges(
  transactions: readonly Transaction[],
  order: SessionOrder,
  firstAuxiliary: number,
  follows: Follows,
): number {
  emitProcessEdges(transactions, follows);
  return order === 'process' ? 0 : emitRealTimeEdges(transactions, firstAuxiliary, follows);
}

/**
 * Links consecutive transactions of each process. One with an unknown outcome has no successor,
 * because it may take effect later.
 */
function emitProcessEdges(transactions: readonly Transaction[], follows: Follows): void {
  const order = new ClientOrder(transactions);
  const link = (from: number, to: number): void => {
    follows(from, to, 'process');
  };
  for (let id = 0; id < transactions.length; id += 1) order.linkPredecessors(id, link);
}

/**
 * Emits real-time order through a chain of auxiliary nodes that represent points in time. A
 * completing transaction links to the current node, which links to those that start later. This
 * needs a linear number of edges.
 */
function emitRealTimeEdges(
  transactions: readonly Transaction[],
  firstAuxiliary: number,
  follows: Follows,
): number {
  const eventCount = 2 * transactions.length;
  const events = new Float64Array(eventCount);
  let count = 0;
  for (let id = 0; id < transactions.length; id += 1) {
    const { invoke, complete } = transactions[id]!;
    if (invoke >= 0) events[count++] = invoke * eventCount + 2 * id;
    if (complete !== NEVER) events[count++] = complete * eventCount + 2 * id + 1;
  }
  events.subarray(0, count).sort((a, b) => a - b);
  let timeNodes = 0;
  /**
   * Whether a transaction has started since the current time node was created, so that the next
   * completion needs a new node.
   */
  let left = true;
  for (let at = 0; at < count; at += 1) {
    const event = events[at]! % eventCount;
    const id = event >> 1;
    if ((event & 1) === 0) {
      if (timeNodes === 0) continue;
      follows(firstAuxiliary + timeNodes - 1, id, 'realtime');
      left = true;
    } else {
      if (left) {
        timeNodes += 1;
        if (timeNodes > 1)
          follows(firstAuxiliary + timeNodes - 2, firstAuxiliary + timeNodes - 1, 'realtime');
        left = false;
      }
      follows(id, firstAuxiliary + timeNodes - 1, 'realtime');
    }
  }
  return timeNodes;
}
