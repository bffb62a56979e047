import type { NodeId } from '../sim/engine/env.ts';

/**
 * Takes `item` out of a list of a few, whose order stays; false when it is not there. Such a list is made, searched and walked in less
 * time than a set.
 */
export function remove<T>(list: T[], item: T): boolean {
  const place = list.indexOf(item);
  if (place >= 0) removeAt(list, place);
  return place >= 0;
}

/** Without the list that `splice` would make of it. */
export function removeAt(list: unknown[], place: number): void {
  for (let at = place + 1; at < list.length; at += 1) list[at - 1] = list[at];
  list.pop();
}

/** The first entry that is of this node. */
export function ofNode<T extends { readonly node: NodeId }>(
  list: readonly T[],
  node: NodeId,
): T | undefined {
  for (let at = 0; at < list.length; at += 1) if (list[at]!.node === node) return list[at];
  return undefined;
}

/** As `Array.from({ length }, make)`, which takes several times as long. */
export function listOf<T>(length: number, make: () => T): T[] {
  const list: T[] = [];
  while (list.length < length) list.push(make());
  return list;
}

/**
 * As `list.map(make)`, whose lists are of another sort to the engine once it has compiled the caller: all compiled code that they
 * reach is then thrown away. For lists that are kept or passed on.
 */
export function mapped<T, U>(list: readonly T[], make: (item: T) => U): U[] {
  const made: U[] = [];
  for (let at = 0; at < list.length; at += 1) made.push(make(list[at]!));
  return made;
}
