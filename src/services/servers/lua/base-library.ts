import { library, native, type Native } from './arguments.ts';
import { toNumber } from './numbers.ts';
import type { Operators } from './operators.ts';
import { LuaTable } from './table.ts';
import { LuaError, isTrue, typeOf, type LuaFunction, type LuaValue } from './value.ts';

/** Creates Lua's global functions, as available in Redis. */
export function baseFunctions(lua: Operators): Readonly<Record<string, LuaFunction>> {
  const next: LuaFunction = (table, key) => {
    if (!(table instanceof LuaTable)) return lua.fail("bad argument #1 to 'next' (table expected)");
    return table.next(key) ?? [undefined];
  };
  const natives: Readonly<Record<string, Native>> = {
    assert: ({ all }) => {
      if (isTrue(all[0])) return all;
      throw new LuaError(all.length > 1 ? all[1] : 'assertion failed!');
    },
    error: (given) => {
      const [value, level] = given.all;
      const isPlain = typeof value !== 'string' || level === 0;
      throw new LuaError(isPlain ? value : `user_script:${lua.line}: ${value}`);
    },
    getmetatable: ({ all: [value] }) =>
      value instanceof LuaTable
        ? (value.metatable?.get('__metatable') ?? value.metatable)
        : undefined,
    ipairs: (given) => [step, given.table(1), 0],
    pairs: (given) => [next, given.table(1), undefined],
    pcall: ({ all: [called, ...args] }) => protect(() => lua.call(called, '', ...args)),
    rawequal: ({ all: [a, b] }) => a === b,
    rawget: (given) => given.table(1).get(given.all[1]),
    rawset: (given) => {
      given.table(1).set(given.all[1], given.all[2]);
      return given.all[0];
    },
    select: (given) => {
      if (given.all[0] === '#') return given.all.length - 1;
      const place = given.integer(1);
      if (place === 0) given.fail(1, 'index out of range');
      return place > 0 ? given.all.slice(place) : given.all.slice(1).slice(place);
    },
    setmetatable: (given) => {
      given.table(1).metatable = given.all[1] === undefined ? undefined : given.table(2);
      return given.all[0];
    },
    tonumber: (given) => {
      const base = given.integer(2, 10);
      return base === 10 ? toNumber(given.all[0]) : inBase(given.text(1), base);
    },
    tostring: ({ all }) => lua.textOf(all[0]),
    type: ({ all }) => typeOf(all[0]),
    unpack: (given) => {
      const table = given.table(1);
      const from = given.integer(2, 1);
      const length = Math.max(0, given.integer(3, table.length) - from + 1);
      if (length > 7_999) lua.fail('too many results to unpack');
      return Array.from({ length }, (_, at) => table.get(from + at));
    },
    xpcall: ({ all: [called, handler] }) => {
      const results = protect(() => lua.call(called, ''));
      return results[0] === true ? results : [false, ...lua.call(handler, '', results[1])];
    },
  };
  const step: LuaFunction = (table, place) => {
    const at = (place as number) + 1;
    const value = lua.index(table, at);
    return value === undefined ? [undefined] : [at, value];
  };
  return {
    next,
    ...Object.fromEntries(
      Object.entries(natives).map(([name, run]) => [name, native(lua, name, run)]),
    ),
  };
}

function protect(run: () => readonly LuaValue[]): readonly LuaValue[] {
  try {
    return [true, ...run()];
  } catch (error) {
    if (error instanceof LuaError) return [false, error.value];
    if (error instanceof RangeError) return [false, 'stack overflow'];
    throw error;
  }
}

function inBase(text: string, base: number): number | undefined {
  const digits = text
    .trim()
    .toLowerCase()
    .replace(/^0x/, base === 16 ? '' : '0x');
  let value = 0;
  for (const digit of digits) {
    const worth = /[0-9a-z]/.test(digit) ? parseInt(digit, 36) : base;
    if (worth >= base) return undefined;
    value = value * base + worth;
  }
  return digits === '' ? undefined : value;
}

export function tableLibrary(lua: Operators): LuaTable {
  return library(lua, {
    concat: (given) => {
      const table = given.table(1);
      const separator = given.text(2, '');
      const from = given.integer(3, 1);
      const words: string[] = [];
      for (let at = from; at <= given.integer(4, table.length); at += 1) {
        const value = table.get(at);
        if (typeof value !== 'string' && typeof value !== 'number')
          lua.fail(`invalid value (${typeOf(value)}) at index ${at} in table for 'concat'`);
        words.push(lua.textOf(value));
      }
      return words.join(separator);
    },
    getn: (given) => given.table(1).length,
    insert: (given) => {
      const table = given.table(1);
      const { length } = table;
      if (given.all.length === 2) table.set(length + 1, given.all[1]);
      else if (given.all.length === 3) {
        const place = given.integer(2);
        for (let at = length; at >= place; at -= 1) table.set(at + 1, table.get(at));
        table.set(place, given.all[2]);
      } else lua.fail("wrong number of arguments to 'insert'");
      return [];
    },
    maxn: (given) => {
      let greatest = 0;
      for (const [key] of given.table(1).entries())
        if (typeof key === 'number') greatest = Math.max(greatest, key);
      return greatest;
    },
    remove: (given) => {
      const table = given.table(1);
      const { length } = table;
      const place = given.integer(2, length);
      if (length === 0 || place < 1 || place > length) return [];
      const removed = table.get(place);
      for (let at = place; at < length; at += 1) table.set(at, table.get(at + 1));
      table.set(length, undefined);
      return removed;
    },
    sort: (given) => {
      const table = given.table(1);
      const before = given.all[1];
      const isLess = (a: LuaValue, b: LuaValue): boolean =>
        before === undefined ? lua.less(a, b) : isTrue(lua.call(before, '', a, b)[0]);
      table.items.sort((a, b) => (isLess(a, b) ? -1 : isLess(b, a) ? 1 : 0));
      return [];
    },
  });
}
