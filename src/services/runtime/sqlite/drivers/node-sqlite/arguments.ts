// The errors of `node:sqlite`, and its validation of arguments.

import { types } from 'node:util';

import type { SqlValue } from '../../engine/c-api.ts';
import type { Driver } from '../../engine/connection.ts';
import type { UserFunction } from '../../engine/functions.ts';
import { toSqlValue } from '../../engine/values.ts';

export const NODE_SQLITE: Driver = {
  name: 'node:sqlite',
  foreignKeys: true,
  doubleQuotedStrings: false,
  cacheKib: 2_000,
  walSynchronous: 'FULL',
  extensions: /^(?:fts[34]|geopoly)\w*$/,
  createError: (errcode, message, errstr) =>
    Object.assign(createNodeError('ERR_SQLITE_ERROR', message), { errcode, errstr }),
};

export function createNodeError(
  code: string,
  message: string,
  Type: ErrorConstructor = Error,
): Error {
  return Object.assign(new Type(message), { code });
}

export function createStateError(message: string): Error {
  return createNodeError('ERR_INVALID_STATE', message);
}

export function createTypeError(name: string, expected: string): Error {
  const message = `The "${name}" argument must be ${expected}.`;
  return createNodeError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export function createRangeError(name: string, expected: string): Error {
  const message = `The "${name}" argument must be ${expected}.`;
  return createNodeError('ERR_OUT_OF_RANGE', message, RangeError);
}

export function createValueError(message: string): Error {
  return createNodeError('ERR_INVALID_ARG_VALUE', message, TypeError);
}

export function readString(value: unknown, name: string): string {
  if (typeof value !== 'string') throw createTypeError(name, 'a string');
  return value;
}

export function readBoolean(value: unknown, name: string): boolean {
  if (typeof value !== 'boolean') throw createTypeError(name, 'a boolean');
  return value;
}

export function readFunction(value: unknown, name: string): UserFunction {
  if (typeof value !== 'function') throw createTypeError(name, 'a function');
  return value as UserFunction;
}

export function readBytes(value: unknown, name: string): Uint8Array {
  if (!(value instanceof Uint8Array)) throw createTypeError(name, 'a Uint8Array');
  return value;
}

export function readPath(value: unknown, name: string): string {
  let path = value instanceof Uint8Array ? Buffer.from(value).toString() : value;
  if (value instanceof URL) {
    if (value.protocol !== 'file:')
      throw createNodeError('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file:', TypeError);
    path = value.href;
  }
  if (typeof path !== 'string' || path.includes('\0'))
    throw createTypeError(name, 'a string, Uint8Array, or URL without null bytes');
  return path;
}

/** An optional `options` argument. Each method returns undefined if its option is not set. */
export class Options {
  readonly #options: object;

  constructor(options: unknown = {}, name = 'options') {
    if (Object(options) !== options) throw createTypeError(name, 'an object');
    this.#options = options as object;
  }

  get(name: string): unknown {
    return Reflect.get(this.#options, name);
  }

  boolean(name: string): boolean | undefined {
    return this.#read(name, readBoolean);
  }

  string(name: string): string | undefined {
    return this.#read(name, readString);
  }

  function(name: string): UserFunction | undefined {
    return this.#read(name, readFunction);
  }

  integer(name: string): number | undefined {
    return this.#read(name, (value, label) => {
      if (!Number.isInteger(value)) throw createTypeError(label, 'an integer');
      return value as number;
    });
  }

  #read<T>(name: string, read: (value: unknown, label: string) => T): T | undefined {
    const value = this.get(name);
    return value === undefined ? undefined : read(value, `options.${name}`);
  }
}

/** Returns undefined if SQLite has no type for the value. */
export function fromJavaScript(value: unknown): SqlValue | undefined {
  return toSqlValue(types.isAnyArrayBuffer(value) ? new Uint8Array(value) : value);
}

export function toJavaScript(value: SqlValue, usesBigInts: boolean): unknown {
  if (value instanceof Uint8Array) return new Uint8Array(value.buffer);
  if (typeof value !== 'bigint' || usesBigInts) return value;
  if (Number.isSafeInteger(Number(value))) return Number(value);
  const message = `Value is too large to be represented as a JavaScript number: ${value}`;
  throw createNodeError('ERR_OUT_OF_RANGE', message, RangeError);
}
