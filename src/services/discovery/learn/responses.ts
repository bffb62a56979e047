// Locates values in the body of a response.

import { getResource, getSubject } from './names.ts';
import type { Attempt } from './sender.ts';
import { getAt, listChildren, listFields, type Key } from './template.ts';

/** Reaches `data.notes.edges[0].node.id`. */
const MAX_DEPTH = 6;

type Node = readonly [path: Key[], value: unknown];

/** Lists the parts of a body, the shallowest first. It enters only the first item of a list. */
function listNodes(body: unknown): Node[] {
  const nodes: Node[] = [[[], body]];
  for (const [path, parent] of nodes)
    if (path.length < MAX_DEPTH)
      for (const [key, value] of listChildren(Array.isArray(parent) ? parent.slice(0, 1) : parent))
        nodes.push([[...path, key], value]);
  return nodes;
}

/** Returns the shortest path to a text or number that matches. */
export function findValue(
  body: unknown,
  matches: (key: string, parent: string, value: string | number) => boolean,
): Key[] | null {
  const found = listNodes(body).find(
    ([path, value]) =>
      ((typeof value === 'number' && value !== 0) || (typeof value === 'string' && value !== '')) &&
      matches(String(path.at(-1) ?? ''), String(path.at(-2) ?? ''), value),
  );
  return found?.[0] ?? null;
}

/**
 * Returns the path of the item that a request created. That is the whole body, unless the response
 * has a list of such items, as when a new comment is answered with its article.
 */
export function findCreatedItem({ values, outcome: { body } }: Attempt): Key[] {
  const resource = getResource(values.route);
  const sent = listFields({ body: values.body }).map(({ value }) => value);
  const countEchoes = (path: readonly Key[]): number =>
    listChildren(getAt(body, path)).filter(([, value]) => sent.includes(value)).length;
  const [list] =
    listNodes(body).find(
      ([path, value]) =>
        Array.isArray(value) &&
        typeof value[0] === 'object' &&
        (path.length === 0 || getSubject(String(path.at(-1))) === resource),
    ) ?? [];
  if (list === undefined) return [];
  const [first, last] = [countEchoes([...list, 0]), countEchoes([...list, -1])];
  // A new category may have `categories` of its own.
  if (list.length > 0 && countEchoes(list.slice(0, -1)) > Math.max(first, last)) return [];
  return [...list, first > last ? 0 : -1];
}
