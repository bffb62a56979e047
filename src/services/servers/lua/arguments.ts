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
  number(place: number, missing?: number): number {
    const value = this.all[place - 1];
    if (value === undefined && missing !== undefined) return missing;
    return toNumber(value) ?? this.#wrong(place, 'number');
  }

  integer(place: number, missing?: number): number {
    return Math.trunc(this.number(place, missing));
  }

  text(place: number, missing?: string): string {
    const value = this.all[place - 1];
    if (value === undefined && missing !== undefined) return missing;
    return toText(value) ?? this.#wrong(place, 'string');
  }

  table(place: number): LuaTable {
    const value = this.all[place - 1];
    return value instanceof LuaTable ? value : this.#wrong(place, 'table');
  }

  fail(place: number, why: string): never {
    return this.#lua.fail(`bad argument #${place} to '${this.#name}' (${why})`);
  }

  #wrong(place: number, type: string): never {
    const value = this.all[place - 1];
    const given = place > this.all.length ? 'no value' : typeOf(value);
    return this.fail(place, `${type} expected, got ${given}`);
  }
}

/** A library function, which returns one result or a list of results. */
export type Native = (given: Arguments) => readonly LuaValue[] | LuaValue;

export function library(lua: Operators, functions: Readonly<Record<string, Native>>): LuaTable {
  const table = new LuaTable();
  for (const [name, run] of Object.entries(functions)) table.set(name, native(lua, name, run));
  return table;
}

export function native(lua: Operators, name: string, run: Native): LuaFunction {
  return (...args) => {
    const results = run(new Arguments(lua, name, args));
    return Array.isArray(results) ? (results as readonly LuaValue[]) : [results as LuaValue];
  };
}
