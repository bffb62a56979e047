import { CoverTree } from './cover-tree.ts';
import { ExtremeTree } from './extreme-tree.ts';
import type { Passages } from './passages.ts';

/** One value's time on a stack: positions of its push and pop; `Infinity` for what never came or never ended. */
interface Stay {
  readonly pushBegan: number;
  readonly pushEnded: number;
  readonly popBegan: number;
  readonly popEnded: number;
}

/**
 * Whether values that were pushed once each can have lain on one stack, in O(n log n). Returns those that cannot, by their
 * places in `stays`, or undefined.
 *
 * A value is surely on the stack from the end of its push to the beginning of its pop. One without such a time can be
 * pushed and popped in one go. At a moment when no value is surely there the stack may as well be empty, so what lies
 * before and after it is judged apart. Where there is no such moment, some value was pushed first and popped last: any one
 * whose push could be the first and whose pop the last will do, and what is left without it is judged in the same way.
 * (The idea of taking values away one by one: Lee and Mathur, "Efficient decrease-and-conquer linearizability
 * monitoring", OOPSLA 2025; here derived anew for stacks.)
 */
function impossibleNesting(stays: readonly Stay[]): number[] | undefined {
  const sure = [...stays.keys()]
    .filter((i) => stays[i]!.pushEnded < stays[i]!.popBegan)
    .sort((a, b) => stays[a]!.pushEnded - stays[b]!.pushEnded);
  if (sure.length < 2) return undefined;
  return new Nesting(sure.map((i) => stays[i]!)).stuck()?.map((place) => sure[place]!);
}

class Nesting {
  readonly #stays: readonly Stay[];
  /** Moments between neighbouring ends of pushes and beginnings of pops, by number. */
  readonly #from: Int32Array;
  readonly #until: Int32Array;
  readonly #cover: CoverTree;
  /** Of the values left: the latest beginning of a pop; the earliest beginning of a push, negated; and the latest end of a pop. */
  readonly #popBegan: ExtremeTree;
  readonly #pushBegan: ExtremeTree;
  readonly #popEnded: ExtremeTree;
  /** The next value that is left, at or after each place. */
  readonly #next: Int32Array;

  /** `stays` in the order in which the pushes ended. */
  constructor(stays: readonly Stay[]) {
    const n = stays.length;
    this.#stays = stays;
    const began = [...new Set(stays.map((stay) => stay.popBegan))].sort(ascending);
    this.#from = new Int32Array(n);
    this.#until = new Int32Array(n);
    const numbers = new Map<number, number>();
    let push = 0;
    let moment = 0;
    for (const position of began) {
      while (push < n && stays[push]!.pushEnded < position) this.#from[push++] = moment++;
      numbers.set(position, moment++);
    }
    this.#cover = new CoverTree(moment + 1);
    this.#popBegan = new ExtremeTree(n);
    this.#pushBegan = new ExtremeTree(n);
    this.#popEnded = new ExtremeTree(n);
    this.#next = new Int32Array(n + 1);
    this.#next[n] = n;
    for (let i = 0; i < n; i++) {
      const stay = stays[i]!;
      this.#next[i] = i;
      this.#until[i] = numbers.get(stay.popBegan)!;
      this.#cover.add(this.#from[i]!, this.#until[i]!, 1);
      this.#popBegan.set(i, this.#until[i]!);
      this.#pushBegan.set(i, -stay.pushBegan);
    }
  }

  /** Values among which none can be the outermost; undefined when there are none such. */
  stuck(): number[] | undefined {
    const ranges: [first: number, last: number][] = [[0, this.#stays.length - 1]];
    for (let range = ranges.pop(); range !== undefined; range = ranges.pop()) {
      const first = this.#leftFrom(range[0]);
      const last = range[1];
      if (first > last) continue;
      const latest = this.#popBegan.greatest(first, last);
      const gap = this.#cover.uncovered(this.#from[first]!, this.#until[latest]!);
      if (gap >= 0) {
        const split = this.#lastPushedBy(gap, first, last);
        ranges.push([first, split], [split + 1, last]);
        continue;
      }
      const outermost = this.#outermost(first, last, this.#stays[latest]!.popBegan);
      if (outermost < 0) return this.#left(first, last);
      this.#remove(outermost);
      ranges.push([first, last]);
    }
    return undefined;
  }

  /** A value whose push may come before all others of the range, and whose pop after all others; or -1. */
  #outermost(first: number, last: number, lastPopBegan: number): number {
    const firstPushEnded = this.#stays[first]!.pushEnded;
    for (;;) {
      const place = this.#pushBegan.greatest(first, last);
      if (place < 0 || -this.#pushBegan.at(place) > firstPushEnded) break;
      // What may be first here may be first in every part of the range, too: it is looked at once.
      this.#pushBegan.set(place, -Infinity);
      this.#popEnded.set(place, this.#stays[place]!.popEnded);
    }
    const place = this.#popEnded.greatest(first, last);
    if (place < 0) return -1;
    const ended = this.#popEnded.at(place);
    return ended > lastPopBegan || ended === Infinity ? place : -1;
  }

  #remove(place: number): void {
    this.#cover.add(this.#from[place]!, this.#until[place]!, -1);
    this.#popBegan.set(place, -Infinity);
    this.#popEnded.set(place, -Infinity);
    this.#next[place] = place + 1;
  }

  #left(first: number, last: number): number[] {
    const places: number[] = [];
    for (let i = this.#leftFrom(first); i <= last; i = this.#leftFrom(i + 1)) places.push(i);
    return places;
  }

  #leftFrom(place: number): number {
    const next = this.#next;
    let root = place;
    while (next[root] !== root) root = next[root]!;
    for (let at = place; at !== root;) {
      const after = next[at]!;
      next[at] = root;
      at = after;
    }
    return root;
  }

  /** The last place of the range whose push had ended by that moment. */
  #lastPushedBy(moment: number, first: number, last: number): number {
    let low = first;
    let high = last;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.#from[middle]! <= moment) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

function ascending(a: number, b: number): number {
  return a === b ? 0 : a < b ? -1 : 1;
}

/** Last in, first out: values whose times on the stack cannot lie within one another as they must. */
export function outOfNest({ held, begin, end }: Passages): readonly number[] | undefined {
  return impossibleNesting(
    held.map(({ put, take }) => ({
      pushBegan: begin(put),
      pushEnded: end(put),
      popBegan: begin(take),
      popEnded: end(take),
    })),
  );
}
