// Overview: Finds the parts of the request from which a validated value came.

import { isRecord } from '../../../../util/index.ts';
import type { FieldRead, Place } from '../observations.ts';
import type { Access, RequestTracker, Source } from './request-tracker.ts';

export interface Origin extends FieldRead {
  /** The property that holds this part, if the value is a wrapper such as `{ body, query }`. */
  readonly wrapperKey?: string;
  /** The properties that the service added to its copy, such as the user's id. */
  readonly addedKeys?: readonly string[];
}

/** The properties in which frameworks keep the parts of a request. */
export const PLACES: Readonly<Record<string, Place>> = {
  body: 'body',
  query: 'query',
  params: 'path',
  headers: 'header',
};

export function findOrigins(tracker: RequestTracker, value: unknown): Origin[] {
  const source = tracker.findSource(value);
  if (source !== undefined) return [{ place: source.place, path: source.path }];
  if (typeof value !== 'object' || value === null) return findPrimitive(tracker, value);
  const object = tracker.unwrap(value) as Record<string, unknown>;
  const parts = Object.entries(PLACES).map(([wrapperKey, place]) => {
    return { wrapperKey, place, path: [] };
  });
  const keys = Object.keys(object);
  const isWrapper =
    parts.some(({ wrapperKey }) => tracker.findSource(object[wrapperKey])?.path.length === 0) ||
    (keys.length > 0 && keys.every((key) => key in PLACES && isRecord(object[key])));
  return isWrapper ? parts : findCopied(tracker.recentAccesses, keys);
}

/** Matches a value such as `body.email` with the only recent read that returned it. */
function findPrimitive(tracker: RequestTracker, value: unknown): Origin[] {
  const isMatch = ({ source, key }: Access): boolean =>
    key !== null &&
    source.target[key] === value &&
    (value !== undefined || source.place !== 'header');
  const [first, ...others] = tracker.recentAccesses.filter(isMatch);
  if (first === undefined) return [];
  const { source, key } = first;
  if (others.some((other) => other.source !== source || other.key !== key)) return [];
  tracker.recentAccesses = tracker.recentAccesses.filter((access) => !isMatch(access));
  const step = Array.isArray(source.target) ? Number(key) : key!;
  return [{ place: source.place, path: [...source.path, step] }];
}

/** Matches `{ ...body }` or `{ name: body.name }` with the object that supplied the most keys. */
function findCopied(accesses: readonly Access[], keys: readonly string[]): Origin[] {
  const candidates = [...new Set(accesses.map(({ source }) => source))].flatMap((source) => {
    const read = new Set(accesses.filter((each) => each.source === source).map(({ key }) => key));
    const addedKeys = keys.filter((key) => !read.has(key));
    const isSpread = read.has(null) && Object.keys(source.target).every((k) => keys.includes(k));
    return isSpread || addedKeys.length < keys.length ? [{ source, addedKeys }] : [];
  });
  // In `{ ...body, ...params }`, the path supplies keys even while the body is still empty.
  const rank = ({ place }: Source): number => (place === 'path' || place === 'header' ? 1 : 0);
  const [best] = candidates.sort(
    (a, b) =>
      rank(a.source) - rank(b.source) ||
      a.addedKeys.length - b.addedKeys.length ||
      Number(b.source.place === 'body') - Number(a.source.place === 'body'),
  );
  if (best === undefined) return [];
  return [{ place: best.source.place, path: best.source.path, addedKeys: best.addedKeys }];
}
