// Tells differences that matter from those that any two runs have, such as times and random ids.

import { compareText, getOrCreate, isRecord } from '../../util/index.ts';
import { SEQUENCE_GAP } from './stores/table.ts';

/** Stands for a value that is not compared. */
export const ANY = '*';
/** @guess Chooses the references that are compared up to a renaming. */
const ID_KEY = /^_?id$|[a-z]Id$|_id$/;
/** @guess Chooses the ids that are compared up to a renaming even if the service counts them itself. */
const OWN_ID = /^_?id$/;
/** A random id or token as JSON. Times and signed tokens have other characters. */
const TOKEN = /^"(?=.*[a-z])[\w-]{8,}"$/i;
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
const ISO_TIME = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;
const MAX_RUN_MS = 7_200_000;
const GENERATED_KEY = /^(?=.*\d)[\w-]{8,}$/;

/**
 * The fields whose values are not compared as they are. A field is a path in which all items of a
 * list are alike, such as `reads/GET /orders/[]/createdAt`.
 */
export class Noise {
  readonly #epochMs: number;
  readonly #fields = new Set<string>();
  /** Those of the fields that hold generated ids. */
  readonly #idFields = new Set<string>();
  readonly #given: string;

  /** @param given Text that existed before the trials began, so its ids and times are not generated. */
  constructor(given: string, epochMs: number) {
    this.#epochMs = epochMs;
    this.#given = given;
  }

  /** Adds the fields that differ between two runs which differ only in their time, randomness and sequences. */
  learn(one: unknown, control: unknown): void {
    const [ours, theirs] = [listValues(one), listValues(control)];
    // A field that one run lacks shows nothing: its read may have missed an id that has changed.
    for (const [field, values] of ours) {
      const others = theirs.get(field) ?? values;
      if (String(values.sort(compareText)) === String(others.sort(compareText))) continue;
      this.#fields.add(field);
      if (areGeneratedIds(values, others)) this.#idFields.add(field);
    }
  }

  /**
   * Adds the fields that refer to rows which the requests created. A control run does not reveal
   * those from a counter of the service, which gives the same numbers in it.
   */
  learnIds(outcome: unknown, createdIds: readonly unknown[]): void {
    const created = createdIds.map((id) => JSON.stringify(id));
    for (const [field, values] of listValues(outcome))
      if (ID_KEY.test(getKey(field)) && values.some((value) => created.includes(value))) {
        this.#fields.add(field);
        this.#idFields.add(field);
      }
  }

  /** Returns a copy without noise, and with sorted lists, because races may reorder unrelated rows. */
  remove(value: unknown, field = '', keepsIds = false): unknown {
    const plain = toPlain(value);
    if (Array.isArray(plain))
      return plain
        .map((item) => this.remove(item, `${field}/[]`, keepsIds))
        .sort((one, other) => compareText(toText(one), toText(other)));
    if (isRecord(plain))
      return Object.fromEntries(
        Object.keys(plain)
          .sort(compareText)
          .map((key) => [key, this.remove(plain[key], `${field}/${key}`, keepsIds)]),
      );
    // Whether a field is set, as with `deletedAt`, matters even if its value does not.
    if (plain === null || plain === undefined) return null;
    if (this.#isIdField(field)) return keepsIds ? plain : ANY;
    if (this.#fields.has(field) || this.#isTimeOfRun(plain)) return ANY;
    return typeof plain === 'string' && !keepsIds
      ? plain.replaceAll(UUID, (uuid) => (this.#given.includes(uuid) ? uuid : ANY))
      : plain;
  }

  /** Lists the generated ids in a result of {@link remove} that has kept them. */
  listIds(value: unknown, field: string, item = ''): { id: string; field: string; item: string }[] {
    if (Array.isArray(value)) return value.flatMap((one) => this.listIds(one, `${field}/[]`, item));
    if (isRecord(value)) {
      const entries = Object.entries(value);
      const own = entries.filter(([, one]) => typeof one !== 'object');
      const text = toText(this.remove(Object.fromEntries(own), field));
      return entries.flatMap(([key, one]) => this.listIds(one, `${field}/${key}`, text));
    }
    if (typeof value !== 'string' && typeof value !== 'number') return [];
    const ids = this.#isIdField(field) ? [String(value)] : (String(value).match(UUID) ?? []);
    return ids.map((id) => ({ id, field, item }));
  }

  #isIdField(field: string): boolean {
    return this.#idFields.has(field) || OWN_ID.test(getKey(field));
  }

  /** A control run would show these to be noise too, but most experiments then need none. */
  #isTimeOfRun(value: unknown): boolean {
    const ms = typeof value === 'string' && ISO_TIME.test(value) ? Date.parse(value) : value;
    const isInRun =
      typeof ms === 'number' && ms >= this.#epochMs && ms < this.#epochMs + MAX_RUN_MS;
    return isInRun && !this.#given.includes(String(value));
  }
}

/** Whether a field has new tokens in the control run, or follows the gap in its sequences. */
function areGeneratedIds(values: readonly string[], control: readonly string[]): boolean {
  const findLargest = (texts: readonly string[]): number =>
    texts.reduce((max, text) => Math.max(max, Number(/(\d+)"?$/.exec(text)?.[1] ?? 0)), 0);
  return (
    control.some((text) => TOKEN.test(text) && !values.includes(text)) ||
    findLargest(control) - findLargest(values) === SEQUENCE_GAP
  );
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
