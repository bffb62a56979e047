// Tells differences that matter from those that any two runs have, such as times and random ids.

import { compareText, getOrCreate, groupBy, isRecord } from '../../../util/index.ts';

/** Stands for a value that is not compared. */
export const ANY = '*';
/** Stands for an id that another item of the list has too. */
const REPEATED = '* (repeated)';
const ID_KEY = /^_?id$|[a-z]Id$|_id$/;
const OWN_ID = /^_?id$/;
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
const ISO_TIME = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;
const MAX_RUN_MS = 7_200_000;
const GENERATED_KEY = /^(?=.*\d)[\w-]{8,}$/;

/**
 * The fields whose values are not compared. A field is a path in which all items of a list are
 * alike, such as `reads/GET /orders/[]/createdAt`.
 */
export class Noise {
  readonly #epochMs: number;
  readonly #fields = new Set<string>();
  readonly #knownUuids = new Set<string>();

  /** @param given Text that existed before the trials began, so that its ids are not generated. */
  constructor(given: string, epochMs: number) {
    this.#epochMs = epochMs;
    for (const uuid of given.match(UUID) ?? []) this.#knownUuids.add(uuid);
  }

  /** Adds the fields that differ between two runs which differ only in their time, randomness and sequences. */
  learn(one: unknown, control: unknown): void {
    const [ours, theirs] = [listValues(one), listValues(control)];
    // A field that one run lacks shows nothing: its read may have missed an id that has changed.
    for (const [field, values] of ours)
      if (
        String(values.sort(compareText)) !== String(theirs.get(field)?.sort(compareText) ?? values)
      )
        this.#fields.add(field);
  }

  /**
   * Adds the fields that refer to rows which the requests created. A control run does not reveal
   * those from a counter of the service, which gives the same numbers in it.
   */
  learnIds(outcome: unknown, createdIds: readonly unknown[]): void {
    const created = createdIds.map((id) => JSON.stringify(id));
    for (const [field, values] of listValues(outcome))
      if (ID_KEY.test(getKey(field)) && values.some((value) => created.includes(value)))
        this.#fields.add(field);
  }

  /** Returns a copy without noise, and with sorted lists, because races may reorder unrelated rows. */
  remove(value: unknown, field = ''): unknown {
    const plain = toPlain(value);
    if (Array.isArray(plain)) {
      const repeated = listRepeatedIds(plain);
      return plain
        .map((item) => markRepeatedId(item, this.remove(item, `${field}/[]`), repeated))
        .sort((one, other) => compareText(toText(one), toText(other)));
    }
    if (isRecord(plain))
      return Object.fromEntries(
        Object.keys(plain)
          .sort(compareText)
          .map((key) => [key, this.remove(plain[key], `${field}/${key}`)]),
      );
    // Whether a field is set, as with `deletedAt`, matters even if its value does not.
    if (plain === null || plain === undefined) return null;
    if (this.#fields.has(field) || OWN_ID.test(getKey(field)) || isTimeOfRun(plain, this.#epochMs))
      return ANY;
    return typeof plain === 'string'
      ? plain.replaceAll(UUID, (uuid) => (this.#knownUuids.has(uuid) ? uuid : ANY))
      : plain;
  }
}

function listRepeatedIds(items: readonly unknown[]): ReadonlySet<unknown> {
  const groups = [...groupBy(items, getId)];
  return new Set(groups.flatMap(([id, group]) => (id !== null && group.length > 1 ? [id] : [])));
}

/** The value of an id does not matter, but that two items have the same one does. */
function markRepeatedId(item: unknown, cleaned: unknown, repeated: ReadonlySet<unknown>): unknown {
  return repeated.has(getId(item)) ? { ...(cleaned as object), id: REPEATED } : cleaned;
}

function getId(item: unknown): unknown {
  return isRecord(item) ? (item['id'] ?? item['_id'] ?? null) : null;
}

/** A control run would show these to be noise too, but most experiments then need none. */
function isTimeOfRun(value: unknown, epochMs: number): boolean {
  const ms = typeof value === 'string' && ISO_TIME.test(value) ? Date.parse(value) : value;
  return typeof ms === 'number' && ms >= epochMs && ms < epochMs + MAX_RUN_MS;
}

export const toText = (value: unknown): string => JSON.stringify(value ?? null);

const getKey = (field: string): string => field.slice(field.lastIndexOf('/') + 1);

/** Lists the values of each field as JSON. */
export function listValues(
  value: unknown,
  field = '',
  found = new Map<string, string[]>(),
): Map<string, string[]> {
  const plain = toPlain(value);
  if (Array.isArray(plain)) for (const item of plain) listValues(item, `${field}/[]`, found);
  else if (isRecord(plain))
    for (const [key, item] of Object.entries(plain)) listValues(item, `${field}/${key}`, found);
  else getOrCreate(found, field, () => []).push(toText(plain));
  return found;
}

/** A map whose keys are generated becomes a list, so that its keys can be noise. */
function toPlain(value: unknown): unknown {
  const entries = isRecord(value) && !Array.isArray(value) ? Object.entries(value) : [];
  const isMap = entries.length > 0 && entries.every(([key]) => GENERATED_KEY.test(key));
  return isMap ? entries.map(([key, item]) => ({ key, value: item })) : value;
}
