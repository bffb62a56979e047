// Sets of a few items that come and go, as lists in the order of their coming: a `Set` builds its table anew every few changes.
import type { NodeId } from './env.ts';

/** Adds `item`, unless it is there. */
export function include<T>(list: T[], item: T): void {
  if (!list.includes(item)) list.push(item);
}

/** Takes `item` out; false when it was not there. */
export function exclude<T>(list: T[], item: T): boolean {
  const at = list.indexOf(item);
  if (at >= 0) removeAt(list, at);
  return at >= 0;
}

/** Without the list that `splice` would make of it. */
export function removeAt(list: unknown[], at: number): void {
  for (let next = at + 1; next < list.length; next += 1) list[next - 1] = list[next];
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
