import type { History } from '../../../history/history.ts';
import { shrink } from '../../explain/shrink.ts';
import { passagesOf } from './passages.ts';
import type { ContainerFinding, Passage, Passages } from './passages.ts';

/** Places in `held` of values that cannot have passed like this, whatever the others did; undefined when all can. */
export type Discipline = (passages: Passages) => readonly number[] | undefined;

const LINEARIZABLE: ContainerFinding = { outcome: 'linearizable' };

/**
 * Judges a queue or a stack by the ways of its values, in O(n log n) where every value is different and every take was
 * answered. A put without answer whose value came out has no end; one whose value never came out may as well not have
 * happened. A take without answer took one of the values that never came out, or nothing; which one is a guess, and so is
 * the pairing of equal values: a guess that explains everything is a proof, one that does not proves nothing.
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
  // Whatever the unknown takes took never came out otherwise: without all such values nothing is left to guess.
  const certain = judge(
    { ...answered, held: answered.held.filter(({ take }) => take >= 0) },
    discipline,
  );
  if (certain !== undefined) return { outcome: 'violated', operations: certain };
  return {
    outcome: 'not-judged',
    because: `${all.unknown.length} ${kind === 'queue' ? 'dequeues' : 'pops'} got no answer`,
  };
}

/** Operations that cannot all have happened, or undefined. */
function judge(passages: Passages, discipline: Discipline): readonly number[] | undefined {
  const empty = falseEmpty(passages);
  if (empty !== undefined) return empty;
  const wrong = discipline(passages);
  if (wrong === undefined) return undefined;
  const { held } = passages;
  // Leaving out the passage of a value leaves a good history good: what few values contradict, all do.
  const fails = (places: ReadonlySet<number>): boolean =>
    discipline({ ...passages, held: [...places].map((place) => held[place]!) }) !== undefined;
  const few = wrong.length <= 2 ? wrong : shrink(window(wrong, fails), fails, () => true);
  return few.flatMap((place) => operationsOf(held[place]!));
}

/** The shortest run of `places` that fails and begins as late as possible, by halving. */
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

/** Gives the values that had to leave the earliest of the unknown takes, the most urgent value first. */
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

/** What went in after it cannot come out while it is there. */
function dueOnQueue(
  left: readonly Passage[],
  taken: readonly Passage[],
  { begin, end }: Passages,
  urge: Urge,
): void {
  const byBegin = taken.toSorted((a, b) => begin(a.put) - begin(b.put));
  const begins = byBegin.map(({ put }) => begin(put));
  /** The first end of a take from each place on. */
  const soonest = byBegin.map(({ take }) => end(take));
  for (let i = soonest.length - 2; i >= 0; i--) soonest[i] = Math.min(soonest[i]!, soonest[i + 1]!);
  for (const passage of left)
    urge(passage, soonest[firstAbove(begins, end(passage.put))] ?? Infinity);
}

/** What went in before it cannot come out from under it. */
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
  /** The first place at or after each one whose value went in before; places are struck out as we go back in time. */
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

/** The first place in ascending `numbers` that holds more than `least`; their length when there is none. */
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

/** Some values, one after the other, were surely inside all through a take that was told "empty". */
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
    // Values that went in during the take may carry on what was inside when it began.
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
