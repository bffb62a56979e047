import type { LuaTable } from './table.ts';

/** A Lua value. `nil` is undefined, and strings hold one byte per character. */
export type LuaValue =
  | undefined
  | boolean
  | number
  | string
  | LuaTable
  | LuaFunction
  | LightUserdata;

/** A Lua function, which returns all its results in a new array. */
export type LuaFunction = (...args: LuaValue[]) => readonly LuaValue[];

/** A value that is equal only to itself, such as `cjson.null`. */
export class LightUserdata {
  readonly #name: string;

  constructor(name: string) {
    this.#name = name;
  }

  toString(): string {
    return this.#name;
  }
}

/** The exception that `error` throws and `pcall` catches. */
export class LuaError extends Error {
  readonly value: LuaValue;

  constructor(value: LuaValue) {
    super(typeof value === 'string' ? value : 'a Lua script failed');
    this.value = value;
  }
}

export function isTrue(value: LuaValue): boolean {
  return value !== undefined && value !== false;
}

export function typeOf(value: LuaValue): string {
  if (value === undefined) return 'nil';
  if (value instanceof LightUserdata) return 'userdata';
  return typeof value === 'object' ? 'table' : typeof value;
}
