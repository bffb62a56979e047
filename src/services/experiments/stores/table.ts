import { isDeepStrictEqual, types } from 'node:util';

export type Row = Readonly<Record<string, unknown>>;

/**
 * Lists of JSON rows by place: `db.orders` for a table or collection, `cache` for a Redis server,
 * and `api:data/app.db.orders` for SQLite.
 */
export type StoredData = Readonly<Record<string, readonly Row[]>>;

/** A table, a collection or a Redis database, with the values that its driver would return. */
export interface Table<Written = Promise<boolean>> {
  /** The part of the place after the server's name, such as `.orders`. */
  readonly suffix: string;
  /** The fields that identify a row. If there are none, all fields do. */
  readonly keyFields: readonly string[];
  readonly rows: readonly Row[];
  readonly write: (rowIndex: number, field: string, value: number) => Written;
}

/** Changes the number in one field. */
export interface Change {
  readonly place: string;
  readonly row: Row;
  readonly field: string;
  readonly value: number;
}

export const MAX_ROWS = 2_000;
/** The number of values that a control run skips in each sequence. */
export const SEQUENCE_GAP = 10;

export function toJsonRow(row: Row): Row {
  return Object.fromEntries(Object.entries(row).map(([field, value]) => [field, toJson(value)]));
}

function toJson(value: unknown): unknown {
  if (typeof value === 'bigint')
    return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value);
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map(toJson);
  if (types.isDate(value)) return value.toJSON();
  return types.isUint8Array(value) ? Buffer.from(value).toString('hex') : toJsonRow(value as Row);
}

/** Returns undefined if the table lacks the row, or if the field is not a number. */
export function applyChange<Written>(
  { keyFields, rows, write }: Table<Written>,
  { row, field, value }: Change,
): Written | undefined {
  const fields = keyFields.length > 0 ? keyFields : Object.keys(row);
  const index = rows.findIndex((one) =>
    fields.every((name) => isDeepStrictEqual(toJson(one[name]), row[name])),
  );
  const isNumber = typeof toJson(rows[index]?.[field]) === 'number' && Number.isFinite(value);
  return isNumber ? write(index, field, value) : undefined;
}
