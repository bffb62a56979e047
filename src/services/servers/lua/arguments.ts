import type { Operators } from './operators.ts';
import { toNumber, toText } from './numbers.ts';
import { LuaTable } from './table.ts';
import { typeOf, type LuaFunction, type LuaValue } from './value.ts';

/** The arguments of a library function. The accessors raise Lua's standard errors. */
export class Arguments {
  readonly #lua: Operators;
  readonly #name: string;
  readonly all: readonly LuaValue[];

  constructor(lua: Operators, name: string, all: readonly LuaValue[]) {
    this.#lua = lua;
    this.#name = name;
    this.all = all;
  }

  /** Positions are 1-based. `fallback` is used for an omitted argument. */
  number(position: number, fallback?: number): number {
    const value = this.all[position - 1];
    if (value === undefined && fallback !== undefined) return fallback;
    return toNumber(value) ?? this.#failType(position, 'number');
  }

  integer(position: number, fallback?: number): number {
    return Math.trunc(this.number(position, fallback));
  }

  text(position: number, fallback?: string): string {
    const value = this.all[position - 1];
    if (value === undefined && fallback !== undefined) return fallback;
    return toText(value) ?? this.#failType(position, 'string');
  }

  table(position: number): LuaTable {
    const value = this.all[position - 1];
    return value instanceof LuaTable ? value : this.#failType(position, 'table');
  }

  fail(position: number, reason: string): never {
    return this.#lua.fail(`bad argument #${position} to '${this.#name}' (${reason})`);
  }

  #failType(position: number, type: string): never {
    const value = this.all[position - 1];
    const actual = position > this.all.length ? 'no value' : typeOf(value);
    return this.fail(position, `${type} expected, got ${actual}`);
  }
}

/** A library function, which returns one result or a list of results. */
export type Native = (actual: Arguments) => readonly LuaValue[] | LuaValue;

export function createLibrary(
  lua: Operators,
  functions: Readonly<Record<string, Native>>,
): LuaTable {
  const table = new LuaTable();
  for (const [name, run] of Object.entries(functions)) table.set(name, wrapNative(lua, name, run));
  return table;
}

export function wrapNative(lua: Operators, name: string, run: Native): LuaFunction {
  return (...args) => {
    const results = run(new Arguments(lua, name, args));
    return Array.isArray(results) ? (results as readonly LuaValue[]) : [results as LuaValue];
  };
}
