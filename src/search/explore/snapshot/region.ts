import { ARRAY, findLayout, ITERATOR, MAP, SET, type Layout } from './layout.ts';

/** The objects of a region, in the order in which they were found. */
interface Members {
  /** The objects that can change, and the layout of each. */
  readonly objects: object[];
  readonly layouts: Layout[];
  /** Every object that was reached, including constant and excluded ones. */
  readonly visited: Set<unknown>;
  readonly visitOrder: object[];
  /** Generators and iterators, which cannot be restored. */
  readonly iterators: Set<unknown>;
  /** `objects.length` after the first scan. */
  initialCount: number;
}

export interface RegionSnapshot {
  readonly members: Members;
  /** The contents of all members, concatenated. */
  readonly contents: readonly unknown[];
  /** Member `i` occupies `contents[starts[i] .. starts[i + 1])`. */
  readonly starts: readonly number[];
  readonly visitedCount: number;
  /** If true, the snapshot is valid only until a generator or an iterator in it advances. */
  readonly hasIterator: boolean;
}

/** Reused by every snapshot, because a growing array is copied repeatedly. */
const buffer: unknown[] = new Array<unknown>(4_096).fill(undefined);

/** Unreachable objects stay members. Scan again when the members have grown by this factor. */
const MAX_GROWTH = 2;

/** A fast path: about half of all members are empty collections. */
function isEmpty(object: object, layout: Layout): boolean {
  if (layout === MAP) return (object as Map<unknown, unknown>).size === 0;
  if (layout === SET) return (object as Set<unknown>).size === 0;
  return layout === ARRAY && (object as unknown[]).length === 0;
}

/**
 * The objects that are reachable from some roots through fields and collections. Snapshots form a
 * stack: restoring one invalidates those taken after it.
 */
export class Region {
  readonly #roots: readonly object[];
  readonly #isExcluded: (object: object) => boolean;
  /** The snapshot that was taken or restored last. If null, the next one scans from the roots. */
  #last: RegionSnapshot | null = null;

  constructor(roots: readonly object[], isExcluded: (object: object) => boolean) {
    this.#roots = roots;
    this.#isExcluded = isExcluded;
  }

  /** Call this when the set of excluded objects has changed. */
  invalidate(): void {
    this.#last = null;
  }

  /** Returns null if the region contains an object that has no layout. */
  snapshot(): RegionSnapshot | null {
    const last = this.#last;
    const members = last?.members ?? this.#visitRoots();
    if (members === null) return null;
    const { objects, layouts, visited, iterators } = members;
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
      end = layout.read!(object, buffer, start);
      // A value that is unchanged since the last snapshot has been visited already.
      let before = index < knownStarts.length ? knownStarts[index]! : 0;
      for (let offset = layout.copies ? end : start; offset < end; offset += 1, before += 1) {
        const value = buffer[offset];
        if (known[before] !== value && typeof value === 'object' && value !== null)
          if (!visited.has(value) && !this.#visit(members, value)) return null;
      }
      starts.push(end);
    }
    const contents = buffer.slice(0, end);
    if (last === null) members.initialCount = objects.length;
    const hasIterator = iterators.size > 0 && contents.some((value) => iterators.has(value));
    const visitedCount = members.visitOrder.length;
    const snapshot = { members, contents, starts, visitedCount, hasIterator };
    this.#last = objects.length > MAX_GROWTH * members.initialCount ? null : snapshot;
    return snapshot;
  }

  #visitRoots(): Members | null {
    const members: Members = {
      objects: [],
      layouts: [],
      visited: new Set(),
      visitOrder: [],
      iterators: new Set(),
      initialCount: 0,
    };
    return this.#roots.every((root) => this.#visit(members, root)) ? members : null;
  }

  /** Adds an object and the values of its `readonly` fields. Returns false if one has no layout. */
  #visit(members: Members, object: object): boolean {
    const { objects, layouts, visited, iterators } = members;
    visited.add(object);
    members.visitOrder.push(object);
    if (this.#isExcluded(object) && !this.#roots.includes(object)) return true;
    const layout = findLayout(object);
    if (layout === null) return false;
    if (layout === ITERATOR) iterators.add(object);
    if (layout.read !== null) {
      objects.push(object);
      layouts.push(layout);
    }
    if (layout.readConstants === undefined) return true;
    const constants: unknown[] = [];
    layout.readConstants(object, constants, 0);
    return constants.every((value) => {
      if (typeof value !== 'object' || value === null) return true;
      // Constants are not part of `contents`, so `hasIterator` would miss an iterator here.
      return (visited.has(value) || this.#visit(members, value)) && !iterators.has(value);
    });
  }

  /** Restores the objects in place, so references to them stay valid. */
  restore(snapshot: RegionSnapshot): void {
    const { members, contents, starts } = snapshot;
    const { objects, layouts, visited, visitOrder } = members;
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
    while (visitOrder.length > snapshot.visitedCount) visited.delete(visitOrder.pop());
    this.#last = snapshot;
  }
}
