// Moves values between JavaScript and SQLite. Columns and function arguments are read in the same
// way, and parameters and function results are written in the same way.

import type { SqlValue } from './c-api.ts';
import type { Engine } from './engine.ts';

const [INTEGER, FLOAT, TEXT, BLOB] = [1, 2, 3, 4];
/** Tells SQLite to make its own copy. */
const TRANSIENT = -1;

const FUNCTIONS = {
  column: nameReaders('column'),
  value: nameReaders('value'),
  bind: nameWriters('bind'),
  result: nameWriters('result'),
};

function nameReaders<Source extends string>(source: Source) {
  return {
    ...nameAccessors(source),
    type: `sqlite3_${source}_type`,
    bytes: `sqlite3_${source}_bytes`,
  } as const;
}

function nameWriters<Target extends string>(target: Target) {
  return { ...nameAccessors(target), null: `sqlite3_${target}_null` } as const;
}

function nameAccessors<Prefix extends string>(prefix: Prefix) {
  return {
    int64: `sqlite3_${prefix}_int64`,
    double: `sqlite3_${prefix}_double`,
    text: `sqlite3_${prefix}_text`,
    blob: `sqlite3_${prefix}_blob`,
  } as const;
}

export function readValue(engine: Engine, source: 'column' | 'value', ...at: number[]): SqlValue {
  const { c } = engine;
  const names = FUNCTIONS[source];
  switch (c[names.type](...at)) {
    case INTEGER:
      return c[names.int64](...at);
    case FLOAT:
      return c[names.double](...at);
    case TEXT:
      return engine.readText(c[names.text](...at), c[names.bytes](...at));
    case BLOB:
      return engine.copyOut(c[names.blob](...at), c[names.bytes](...at));
    default:
      return null;
  }
}

/** Reads the `argc` and `argv` of a callback. */
export function readArguments(engine: Engine, count: number, values: number): SqlValue[] {
  return Array.from({ length: count }, (_, index) =>
    readValue(engine, 'value', engine.readInt(values + 4 * index)),
  );
}

/** Returns a result code if `target` is `bind`. */
export function writeValue(
  engine: Engine,
  target: 'bind' | 'result',
  value: SqlValue,
  ...at: number[]
): number {
  const { c } = engine;
  const names = FUNCTIONS[target];
  if (value === null) return c[names.null](...at);
  if (typeof value === 'bigint') return c[names.int64](...at, value);
  if (typeof value === 'number') return c[names.double](...at, value);
  const write = c[typeof value === 'string' ? names.text : names.blob];
  return engine.withCopy(value, (address, size) => write(...at, address, size, TRANSIENT));
}

/** Returns undefined if SQLite has no type for the value. */
export function toSqlValue(value: unknown): SqlValue | undefined {
  if (value === null || typeof value === 'number' || typeof value === 'string') return value;
  if (typeof value === 'bigint') return BigInt.asIntN(64, value) === value ? value : undefined;
  if (!ArrayBuffer.isView(value)) return undefined;
  return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
}

/** Converts an INTEGER to the nearest number, unless the caller wants bigints. */
export function fromSqlValue(value: SqlValue, usesBigInts: boolean): SqlValue {
  return typeof value === 'bigint' && !usesBigInts ? Number(value) : value;
}
