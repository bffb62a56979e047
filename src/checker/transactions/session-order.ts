import { NEVER } from '../../history/history.ts';
import type { Transaction } from './transaction.ts';

/** What a level may ask of the order of transactions beyond reads and writes. */
export type SessionOrder = 'process' | 'realtime';

/** Hears of one edge of such an order. */
export type Follows = (from: number, to: number, type: SessionOrder) => void;

/** At most so many edges does a transaction bring: one of its process, one at its beginning, two at its end. */
export const MOST_ORDER_EDGES = 4;

/** Whether `a` had ended before `b` began. What got no answer may still happen at any time. */
export const endedBefore = (a: Transaction, b: Transaction): boolean =>
  a.complete !== NEVER && a.complete < b.invoke;

/** Tells the edges of process order, or of real-time order, which includes it. Returns how many joints they need. */
export function orderEdges(
  transactions: readonly Transaction[],
  order: SessionOrder,
  firstJoint: number,
  follows: Follows,
): number {
  processEdges(transactions, follows);
  return order === 'process' ? 0 : realtimeEdges(transactions, firstJoint, follows);
}

/** Successive transactions of one process. Nothing follows one of unknown outcome: it may take effect later. */
function processEdges(transactions: readonly Transaction[], follows: Follows): void {
  const last = new Map<number, number>();
  for (let to = 0; to < transactions.length; to += 1) {
    const { process, complete } = transactions[to]!;
    const from = last.get(process);
    if (from !== undefined) follows(from, to, 'process');
    if (complete !== NEVER) last.set(process, to);
  }
}

/**
 * "Ended before the other began", with a chain of joints for the passing time: who ends leads to the present joint, from
 * which whoever begins later can be reached. Edges grow with the history, not with its pairs.
 */
function realtimeEdges(
  transactions: readonly Transaction[],
  firstJoint: number,
  follows: Follows,
): number {
  const places = 2 * transactions.length;
  const events = new Float64Array(places);
  let count = 0;
  for (let id = 0; id < transactions.length; id += 1) {
    const { invoke, complete } = transactions[id]!;
    if (invoke >= 0) events[count++] = invoke * places + 2 * id;
    if (complete !== NEVER) events[count++] = complete * places + 2 * id + 1;
  }
  events.subarray(0, count).sort((a, b) => a - b);
  let joints = 0;
  /** Whether someone began after the present joint, so that who ends now needs another one. */
  let left = true;
  for (let at = 0; at < count; at += 1) {
    const place = events[at]! % places;
    const id = place >> 1;
    if ((place & 1) === 0) {
      if (joints === 0) continue;
      follows(firstJoint + joints - 1, id, 'realtime');
      left = true;
    } else {
      if (left) {
        joints += 1;
        if (joints > 1) follows(firstJoint + joints - 2, firstJoint + joints - 1, 'realtime');
        left = false;
      }
      follows(id, firstJoint + joints - 1, 'realtime');
    }
  }
  return joints;
}
