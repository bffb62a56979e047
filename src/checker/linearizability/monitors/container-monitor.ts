// Overview: A monitor decides linearizability for one data type in polynomial time, without a
// search. This file covers queues and stacks (with queue-monitor.ts and nesting.ts), shown-order.ts
// covers append-only collections, and counter-monitor.ts covers counters. If its preconditions do
// not hold, for example because values repeat, a monitor gives no verdict and the caller falls back
// to the search.

import type { History } from '../../../history/history.ts';
import { shrink } from '../../explain/shrink.ts';
import { passagesOf } from './put-take-pairs.ts';
import type { ContainerFinding, Passage, Passages } from './put-take-pairs.ts';

/**
 * Checks FIFO or LIFO order. Returns the indices in `held` of elements that violate it, or
 * undefined if there are none.
 */
export type Discipline = (passages: Passages) => readonly number[] | undefined;

const LINEARIZABLE: ContainerFinding = { outcome: 'linearizable' };

/**
 * Checks a queue or a stack by pairing each put with its take. This is exact and takes O(n log n)
 * time if all values are distinct and every take has a result.
 *
 * A put with an unknown outcome has no end if its value was taken, and is dropped otherwise. A take
 * with an unknown outcome is assigned heuristically to a value that never came out, and equal
 * values are also paired heuristically. A heuristic pairing can prove linearizability but cannot
 * refute it.
 */
export function containerMonitor(
  history: History,
  ops: Int32Array,
  kind: 'queue' | 'stack',
  discipline: Discipline,
): ContainerFinding {
  const all = passagesOf(history, ops, kind === 'stack');
  if ('outcome' in all) return all;
  const answered: Passages = {
    ...all,
    held: all.held.filter(({ put, take }) => take >= 0 || all.end(put) < Infinity),
  };
  const found = judge(answered, discipline);
  if (found === undefined) return LINEARIZABLE;
  const guesses = all.unknown.length > 0;
  if (guesses && judge(withGuesses(answered, kind), discipline) === undefined) return LINEARIZABLE;
  if (all.guessed) return { outcome: 'not-judged', because: 'values repeat' };
  if (!guesses) return { outcome: 'violated', operations: found };
  // A take with an unknown outcome can only have removed a value that no other take returned.
  // Without those values the check is exact.
  const certain = judge(
    { ...answered, held: answered.held.filter(({ take }) => take >= 0) },
    discipline,
  );
  if (certain !== undefined) return { outcome: 'violated', operations: certain };
  return {
    outcome: 'not-judged',
    because: `${all.unknown.length} ${kind === 'queue' ? 'dequeues' : 'pops'} have an unknown outcome`,
  };
}

/** Returns the operations of a counterexample, or undefined if the pairs are linearizable. */
function judge(passages: Passages, discipline: Discipline): readonly number[] | undefined {
  const empty = falseEmpty(passages);
  if (empty !== undefined) return empty;
  const wrong = discipline(passages);
  if (wrong === undefined) return undefined;
  const { held } = passages;
  // Removing an element's put and take preserves linearizability, so a violation in a subset is a
  // violation of the whole.
  const fails = (places: ReadonlySet<number>): boolean =>
    discipline({ ...passages, held: [...places].map((place) => held[place]!) }) !== undefined;
  const few = wrong.length <= 2 ? wrong : shrink(window(wrong, fails), fails, () => true);
  return few.flatMap((place) => operationsOf(held[place]!));
}

/**
 * Finds the shortest failing prefix of `indices`, then the shortest failing suffix of that, by
 * binary search.
 */
function window(
  places: readonly number[],
  fails: (places: ReadonlySet<number>) => boolean,
): number[] {
  const least = (enough: (count: number) => boolean): number => {
    let [low, high] = [1, places.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (enough(middle)) high = middle;
      else low = middle + 1;
    }
    return low;
  };
  const upTo = least((count) => fails(new Set(places.slice(0, count))));
  const from = least((count) => fails(new Set(places.slice(Math.max(0, upTo - count), upTo))));
  return places.slice(Math.max(0, upTo - from), upTo);
}

/**
 * Assigns the takes with unknown outcomes to elements that never came out: the earliest take gets
 * the earliest deadline.
 */
function withGuesses(passages: Passages, kind: 'queue' | 'stack'): Passages {
  const { held, unknown, begin, end } = passages;
  const left = held.filter(({ take }) => take < 0);
  const due = new Map(left.map((passage) => [passage, Infinity]));
  const urge = (passage: Passage, by: number): void => {
    if (by < due.get(passage)!) due.set(passage, by);
  };
  const taken = held.filter(({ take }) => take >= 0);
  if (kind === 'queue') dueOnQueue(left, taken, passages, urge);
  else dueOnStack(left, taken, passages, urge);
  const emptyEnds = passages.empties.map(end).sort((a, b) => a - b);
  for (const passage of left) {
    const next = emptyEnds[firstAbove(emptyEnds, end(passage.put))];
    if (next !== undefined) urge(passage, next);
  }
  left.sort((a, b) => compare(due.get(a)!, due.get(b)!) || end(a.put) - end(b.put));
  const takes = [...unknown].sort((a, b) => begin(a) - begin(b));
  return {
    ...passages,
    held: [...taken, ...left.map(({ put }, at) => ({ put, take: takes[at] ?? -1 }))],
  };
}

type Urge = (passage: Passage, by: number) => void;

/**
 * Sets deadlines for a queue: an element must leave before any element enqueued after it is
 * dequeued.
 */
function dueOnQueue(
  left: readonly Passage[],
  taken: readonly Passage[],
  { begin, end }: Passages,
  urge: Urge,
): void {
  const byBegin = taken.toSorted((a, b) => begin(a.put) - begin(b.put));
  const begins = byBegin.map(({ put }) => begin(put));
  /** For each index, the earliest completion of a take at or after it. */
  const soonest = byBegin.map(({ take }) => end(take));
  for (let i = soonest.length - 2; i >= 0; i--) soonest[i] = Math.min(soonest[i]!, soonest[i + 1]!);
  for (const passage of left)
    urge(passage, soonest[firstAbove(begins, end(passage.put))] ?? Infinity);
}

/** Sets deadlines for a stack: an element must leave before any element below it is popped. */
function dueOnStack(
  left: readonly Passage[],
  taken: readonly Passage[],
  { begin, end }: Passages,
  urge: Urge,
): void {
  const byTake = taken.toSorted((a, b) => end(a.take) - end(b.take));
  const ends = byTake.map(({ take }) => end(take));
  const place = new Map(byTake.map((passage, at) => [passage, at]));
  const latestFirst = taken.toSorted((a, b) => compare(end(b.put), end(a.put)));
  /**
   * Union-find pointers to the next index whose element was pushed earlier. Indices are removed as
   * the scan moves back in time.
   */
  const next = Int32Array.from({ length: byTake.length + 1 }, (_, at) => at);
  const from = (at: number): number => {
    let root = at;
    while (next[root] !== root) root = next[root] = next[next[root]!]!;
    return root;
  };
  let struck = 0;
  for (const passage of left.toSorted((a, b) => begin(b.put) - begin(a.put))) {
    for (; struck < latestFirst.length; struck++) {
      const other = latestFirst[struck]!;
      if (end(other.put) < begin(passage.put)) break;
      next[place.get(other)!] = place.get(other)! + 1;
    }
    urge(passage, ends[from(firstAbove(ends, end(passage.put)))] ?? Infinity);
  }
}

/**
 * Returns the first index in the ascending `numbers` whose value exceeds `least`, or their length
 * if there is none.
 */
function firstAbove(numbers: readonly number[], least: number): number {
  let [low, high] = [0, numbers.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle]! > least) high = middle;
    else low = middle + 1;
  }
  return low;
}

function compare(a: number, b: number): number {
  return a === b ? 0 : a < b ? -1 : 1;
}

/**
 * Finds a take that returned "empty" although a chain of elements kept the container non-empty
 * throughout its interval.
 */
function falseEmpty({ held, empties, begin, end }: Passages): readonly number[] | undefined {
  const inside = held
    .filter(({ put, take }) => end(put) < begin(take))
    .sort((a, b) => end(a.put) - end(b.put));
  const waiting = [...empties].sort((a, b) => begin(a) - begin(b));
  let next = 0;
  let from = -1;
  let until = -1;
  let chain: Passage[] = [];
  const extend = (passage: Passage): void => {
    if (end(passage.put) > until) {
      from = end(passage.put);
      until = begin(passage.take);
      chain = [passage];
    } else if (begin(passage.take) > until) {
      until = begin(passage.take);
      chain.push(passage);
    }
  };
  for (const empty of waiting) {
    while (next < inside.length && end(inside[next]!.put) < begin(empty)) extend(inside[next++]!);
    if (from < 0 || until < begin(empty)) continue;
    // Elements added during the take can extend the time for which the container is non-empty.
    let reach = until;
    const links = [...chain];
    for (let i = next; i < inside.length && reach < end(empty) && end(inside[i]!.put) < reach; i++)
      if (begin(inside[i]!.take) > reach) {
        reach = begin(inside[i]!.take);
        links.push(inside[i]!);
      }
    if (reach < end(empty)) continue;
    const needed = links.filter(({ take }) => begin(take) > begin(empty));
    return [empty, ...needed.flatMap(operationsOf)];
  }
  return undefined;
}

function operationsOf({ put, take }: Passage): number[] {
  return take < 0 ? [put] : [put, take];
}
