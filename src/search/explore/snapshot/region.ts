import { ARRAY, layoutOf, MAP, ONE_WAY, SET, type Layout } from './layout.ts';

/** The objects of a region that may change, in the order in which they were found. */
interface Members {
  readonly objects: object[];
  readonly layouts: Layout[];
  /** Those, and whoever was met and is none of them; in their order, too. */
  readonly met: Set<unknown>;
  readonly order: object[];
  /** Those that were met and cannot be written back. */
  readonly oneWay: Set<unknown>;
  /** How many of them were needed when they were looked for. */
  needed: number;
}

/** What a region was at some time. */
export interface Saved {
  readonly members: Members;
  /** Of all members, one after another. */
  readonly contents: readonly unknown[];
  /** By member: where its contents begin; and where the last ones end. */
  readonly starts: readonly number[];
  /** How many objects had been met. */
  readonly met: number;
  /** It held a generator or an iterator: there is no way back here once that has gone on. */
  readonly isOneWay: boolean;
}

/** Where contents are laid out: a list that grows with them is copied again and again. */
const desk: unknown[] = new Array<unknown>(4_096).fill(undefined);

/** So many times as many members as are needed may there be before they are looked for anew. */
const MOST_LEFT = 2;

/** Half of all members are empty collections: to see that here takes less time than to call their layouts. */
function isEmpty(object: object, layout: Layout): boolean {
  if (layout === MAP) return (object as Map<unknown, unknown>).size === 0;
  if (layout === SET) return (object as Set<unknown>).size === 0;
  return layout === ARRAY && (object as unknown[]).length === 0;
}

/**
 * Some objects and all that they lead to, as far as it does not stand apart. Saved states are like a stack: to go back to one
 * forgets those that were saved after it.
 */
export class Region {
  readonly #roots: readonly object[];
  readonly #isApart: (object: object) => boolean;
  /** What was saved or restored last: most of it is as it was. Null: all has to be looked through. */
  #last: Saved | null = null;

  constructor(roots: readonly object[], isApart: (object: object) => boolean) {
    this.#roots = roots;
    this.#isApart = isApart;
  }

  /** Others stand apart than before. */
  lookAgain(): void {
    this.#last = null;
  }

  /** Null: of some object nobody knows all that it is. */
  save(): Saved | null {
    const last = this.#last;
    const members = last?.members ?? this.#begin();
    if (members === null) return null;
    const { objects, layouts, met } = members;
    const known = last?.contents ?? [];
    const knownStarts = last?.starts ?? [];
    const starts: number[] = [0];
    let end = 0;
    for (let index = 0; index < objects.length; index += 1) {
      const start = end;
      const layout = layouts[index]!;
      const object = objects[index]!;
      if (isEmpty(object, layout)) {
        starts.push(end);
        continue;
      }
      end = layout.read!(object, desk, start);
      // Most of it stands where it stood, and whatever stood anywhere was met.
      let before = index < knownStarts.length ? knownStarts[index]! : 0;
      for (let at = layout.copies ? end : start; at < end; at += 1, before += 1) {
        const value = desk[at];
        if (known[before] !== value && typeof value === 'object' && value !== null)
          if (!met.has(value) && !this.#meet(members, value)) return null;
      }
      starts.push(end);
    }
    const contents = desk.slice(0, end);
    if (last === null) members.needed = objects.length;
    const { oneWay } = members;
    const isOneWay = oneWay.size > 0 && contents.some((value) => oneWay.has(value));
    const saved = { members, contents, starts, met: members.order.length, isOneWay };
    this.#last = objects.length > MOST_LEFT * members.needed ? null : saved;
    return saved;
  }

  /** Null, as {@link save}. */
  #begin(): Members | null {
    const members: Members = {
      objects: [],
      layouts: [],
      met: new Set(),
      order: [],
      oneWay: new Set(),
      needed: 0,
    };
    return this.#roots.every((root) => this.#meet(members, root)) ? members : null;
  }

  /** Adds the object, and what it always leads to. False: nobody knows all that it is. */
  #meet(members: Members, object: object): boolean {
    const { objects, layouts, met } = members;
    met.add(object);
    members.order.push(object);
    if (this.#isApart(object) && !this.#roots.includes(object)) return true;
    const layout = layoutOf(object);
    if (layout === null) return false;
    if (layout === ONE_WAY) members.oneWay.add(object);
    if (layout.read !== null) {
      objects.push(object);
      layouts.push(layout);
    }
    if (layout.readConstants === undefined) return true;
    const constants: unknown[] = [];
    layout.readConstants(object, constants, 0);
    return constants.every(
      (value) =>
        typeof value !== 'object' || value === null || met.has(value) || this.#meet(members, value),
    );
  }

  /** Makes the objects what they were. They stay the same objects: whoever holds one of them sees it as it was. */
  restore(saved: Saved): void {
    const { members, contents, starts } = saved;
    const { objects, layouts, met, order } = members;
    const count = starts.length - 1;
    for (let index = 0; index < count; index += 1) {
      const layout = layouts[index]!;
      const object = objects[index]!;
      const start = starts[index]!;
      const end = starts[index + 1]!;
      if (start !== end || !isEmpty(object, layout)) layout.write(object, contents, start, end);
    }
    while (objects.length > count) {
      objects.pop();
      layouts.pop();
    }
    while (order.length > saved.met) met.delete(order.pop());
    this.#last = saved;
  }
}
