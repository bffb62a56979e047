import type { ListOrder } from './list-append.ts';
import type { ListRead } from './list-reads.ts';
import type { Transaction } from './transaction.ts';

interface Element {
  readonly key: number;
  readonly element: number;
}

/** A transaction of which one append was seen and another one missed. */
export interface Fracture {
  readonly writer: number;
  readonly seen: Element;
  readonly missed: Element;
}

/** A writer of two keys: who sees the one list from `from` on must see the other one longer than `until`. */
interface Demand {
  readonly from: number;
  writer: number;
  /** Its elements in the one list and in the other one. */
  seen: number;
  missed: number;
  until: number;
}

/** The first and the last place of a transaction's appends in one list, and the elements there. */
interface Span {
  first: number;
  last: number;
  from: number;
  to: number;
}

/** The place of an element that nobody read: behind all others, and still a small integer. */
const UNREAD = 0x3fffffff;

/**
 * Finds reads of two lists that show only part of what some transaction appended to both. For every pair of keys with a
 * common writer the demands are kept in the order of the first list, each replaced by an earlier one that asks for more:
 * a read then looks up one demand per pair and not all the writers in its lists.
 */
export class FracturedLists {
  readonly #demands = new Map<number, Map<number, Demand[]>>();

  constructor(all: readonly Transaction[], orders: readonly ListOrder[]) {
    const position = new Map(orders.map(({ key, position: places }) => [key.key, places]));
    for (let writer = 0; writer < all.length; writer += 1) {
      const { steps, outcome } = all[writer]!;
      if (outcome === 'aborted' || steps.length < 2) continue;
      const spans = new Map<number, Span>();
      for (const { f, key, value } of steps) {
        if (f === 'read') continue;
        const at = position.get(key)?.get(value) ?? UNREAD;
        const span = spans.get(key);
        if (span === undefined) spans.set(key, { first: at, last: at, from: value, to: value });
        else {
          if (at < span.first) [span.first, span.from] = [at, value];
          if (at >= span.last) [span.last, span.to] = [at, value];
        }
      }
      if (spans.size < 2) continue;
      for (const [x, { first, from: seen }] of spans)
        for (const [y, { last, to: missed }] of spans)
          if (x !== y && first !== UNREAD)
            this.#add(x, y, { from: first, writer, seen, missed, until: last });
    }
    for (const pairs of this.#demands.values())
      for (const demands of pairs.values()) {
        demands.sort((a, b) => a.from - b.from);
        for (let at = 1; at < demands.length; at += 1) {
          const { writer, seen, missed, until } = demands[at - 1]!;
          const demand = demands[at]!;
          if (until < demand.until) continue;
          demand.writer = writer;
          demand.seen = seen;
          demand.missed = missed;
          demand.until = until;
        }
      }
  }

  #add(x: number, y: number, demand: Demand): void {
    let pairs = this.#demands.get(x);
    if (pairs === undefined) this.#demands.set(x, (pairs = new Map<number, Demand[]>()));
    const demands = pairs.get(y);
    if (demands === undefined) pairs.set(y, [demand]);
    else demands.push(demand);
  }

  /** `reads`: what one transaction read first of every key. */
  find(reads: ReadonlyMap<number, ListRead>): Fracture | undefined {
    for (const [x, { base }] of reads) {
      const pairs = this.#demands.get(x);
      if (pairs === undefined) continue;
      for (const [y, other] of reads) {
        const demand = y === x ? undefined : lastBefore(pairs.get(y) ?? [], base);
        if (demand === undefined || demand.until < other.base) continue;
        const { writer, seen, missed } = demand;
        return { writer, seen: { key: x, element: seen }, missed: { key: y, element: missed } };
      }
    }
    return undefined;
  }
}

/** The last demand that a list of this length meets. */
function lastBefore(demands: readonly Demand[], length: number): Demand | undefined {
  let [low, high] = [0, demands.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (demands[middle]!.from < length) low = middle + 1;
    else high = middle;
  }
  return demands[low - 1];
}
