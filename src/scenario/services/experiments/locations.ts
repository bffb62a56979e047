// Names the fields, keys and mocks that `acceptedDifferences` can exclude from a comparison:
// `remaining in GET /state`, `attempts in cache`, `analytics`.

import { maskIdentifiers } from '../../../services/wire/index.ts';
import { compareText, isRecord } from '../../../util/index.ts';
import { listChanges } from './describe-difference.ts';
import { toText } from './noise.ts';
import type { Places } from './observe.ts';

/** Leaves out the ids, the query, the replica and the user of a read. */
export function generalize(place: string): string {
  const read = /^([A-Z]+) (\/[^\s?]*)\S*(.*?)(?: on \S+)?(?: \(.*\))?$/.exec(place);
  return read === null ? place : `${read[1]!} ${maskIdentifiers(read[2]!)}${read[3]!}`;
}

/** Returns the key of a row of Redis without its ids, or null for any other value. */
function findKey(row: unknown): string | null {
  return isRecord(row) && typeof row['key'] === 'string' ? maskIdentifiers(row['key']) : null;
}

/** Names the locations in which two values of one place differ. */
export function listLocations(
  place: string,
  ours: unknown,
  theirs: unknown,
  part: string,
): string[] {
  const name = generalize(place);
  if (part === 'effects') return [name];
  const rows = part === 'stored' ? [ours, theirs].flat() : [];
  const texts = rows.map(toText);
  const keys = rows
    .filter((_, at) => texts.indexOf(texts[at]!) === texts.lastIndexOf(texts[at]!))
    .flatMap((row) => findKey(row) ?? []);
  const fields =
    keys.length > 0 ? keys : listChanges([ours, theirs]).map(({ field }) => field.join('.'));
  return fields.map((field) => (field === '' ? name : `${field} in ${name}`));
}

/** Returns the places without these locations. */
export function omitLocations(places: Places, locations: readonly string[]): Places {
  if (locations.length === 0) return places;
  const kept = Object.entries(places).flatMap(([place, value]) => {
    const name = generalize(place);
    return locations.includes(name) ? [] : [[place, omitFields(value, name, locations)] as const];
  });
  return Object.fromEntries(kept);
}

function omitFields(value: unknown, name: string, locations: readonly string[]): unknown {
  const isOmitted = (field: string | null): boolean => locations.includes(`${field} in ${name}`);
  const visit = (item: unknown, prefix: string): unknown => {
    if (Array.isArray(item))
      return item
        .filter((row) => !isOmitted(findKey(row)))
        .map((row) => visit(row, prefix))
        .sort((one, other) => compareText(toText(one), toText(other)));
    if (!isRecord(item)) return item;
    const kept = Object.entries(item).filter(([key]) => !isOmitted(prefix + key));
    return Object.fromEntries(kept.map(([key, field]) => [key, visit(field, `${prefix}${key}.`)]));
  };
  return visit(value, '');
}
