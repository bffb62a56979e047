import { createLibrary, wrapNative, type Native } from './arguments.ts';
import { toNumber } from './numbers.ts';
import type { Operators } from './operators.ts';
import { LuaTable } from './table.ts';
import { LuaError, isTrue, typeOf, type LuaFunction, type LuaValue } from './value.ts';

/** Creates Lua's global functions, as available in Redis. */
export function createBaseFunctions(lua: Operators): Readonly<Record<string, LuaFunction>> {
  const next: LuaFunction = (table, key) => {
    if (!(table instanceof LuaTable)) return lua.fail("bad argument #1 to 'next' (table expected)");
    return table.next(key, lua.hashSeed) ?? [undefined];
  };
  const natives: Readonly<Record<string, Native>> = {
    assert: ({ all }) => {
      if (isTrue(all[0])) return all;
      throw new LuaError(all.length > 1 ? all[1] : 'assertion failed!');
    },
    error: (params) => {
      const [value, level] = params.all;
      const isPlain = typeof value !== 'string' || level === 0;
      throw new LuaError(isPlain ? value : `user_script:${lua.line}: ${value}`);
    },
    getmetatable: ({ all: [value] }) =>
      value instanceof LuaTable
        ? (value.metatable?.get('__metatable') ?? value.metatable)
        : undefined,
    ipairs: (params) => [step, params.table(1), 0],
    pairs: (params) => [next, params.table(1), undefined],
    pcall: ({ all: [called, ...args] }) => protect(() => lua.call(called, '', ...args)),
    rawequal: ({ all: [a, b] }) => a === b,
    rawget: (params) => params.table(1).get(params.all[1]),
    rawset: (params) => {
      params.table(1).set(params.all[1], params.all[2]);
      return params.all[0];
    },
    select: (params) => {
      if (params.all[0] === '#') return params.all.length - 1;
      const position = params.integer(1);
      if (position === 0) params.fail(1, 'index out of range');
      return position > 0 ? params.all.slice(position) : params.all.slice(1).slice(position);
    },
    setmetatable: (params) => {
      params.table(1).metatable = params.all[1] === undefined ? undefined : params.table(2);
      return params.all[0];
    },
    tonumber: (params) => {
      const base = params.integer(2, 10);
      return base === 10 ? toNumber(params.all[0]) : parseInBase(params.text(1), base);
    },
    tostring: ({ all }) => lua.stringify(all[0]),
    type: ({ all }) => typeOf(all[0]),
    unpack: (params) => {
      const table = params.table(1);
      const from = params.integer(2, 1);
      const length = Math.max(0, params.integer(3, table.length) - from + 1);
      if (length > 7_999) lua.fail('too many results to unpack');
      return Array.from({ length }, (_, at) => table.get(from + at));
    },
    xpcall: ({ all: [called, handler] }) => {
      const results = protect(() => lua.call(called, ''));
      return results[0] === true ? results : [false, ...lua.call(handler, '', results[1])];
    },
  };
  const step: LuaFunction = (table, position) => {
    const at = (position as number) + 1;
    const value = lua.index(table, at);
    return value === undefined ? [undefined] : [at, value];
  };
  return {
    next,
    ...Object.fromEntries(
      Object.entries(natives).map(([name, run]) => [name, wrapNative(lua, name, run)]),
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

function parseInBase(text: string, base: number): number | undefined {
  const digits = text
    .trim()
    .toLowerCase()
    .replace(/^0x/, base === 16 ? '' : '0x');
  let value = 0;
  for (const digit of digits) {
    const digitValue = /[0-9a-z]/.test(digit) ? parseInt(digit, 36) : base;
    if (digitValue >= base) return undefined;
    value = value * base + digitValue;
  }
  return digits === '' ? undefined : value;
}

export function createTableLibrary(lua: Operators): LuaTable {
  return createLibrary(lua, {
    concat: (params) => {
      const table = params.table(1);
      const separator = params.text(2, '');
      const from = params.integer(3, 1);
      const parts: string[] = [];
      for (let at = from; at <= params.integer(4, table.length); at += 1) {
        const value = table.get(at);
        if (typeof value !== 'string' && typeof value !== 'number')
          lua.fail(`invalid value (${typeOf(value)}) at index ${at} in table for 'concat'`);
        parts.push(lua.stringify(value));
      }
      return parts.join(separator);
    },
    getn: (params) => params.table(1).length,
    insert: (params) => {
      const table = params.table(1);
      const { length } = table;
      if (params.all.length === 2) table.set(length + 1, params.all[1]);
      else if (params.all.length === 3) {
        const position = params.integer(2);
        for (let at = length; at >= position; at -= 1) table.set(at + 1, table.get(at));
        table.set(position, params.all[2]);
      } else lua.fail("wrong number of arguments to 'insert'");
      return [];
    },
    maxn: (params) => {
      let maximum = 0;
      for (const [key] of params.table(1).entries(lua.hashSeed))
        if (typeof key === 'number') maximum = Math.max(maximum, key);
      return maximum;
    },
    remove: (params) => {
      const table = params.table(1);
      const { length } = table;
      const position = params.integer(2, length);
      if (length === 0 || position < 1 || position > length) return [];
      const removed = table.get(position);
      for (let at = position; at < length; at += 1) table.set(at, table.get(at + 1));
      table.set(length, undefined);
      return removed;
    },
    sort: (params) => {
      const table = params.table(1);
      const before = params.all[1];
      const isLess = (a: LuaValue, b: LuaValue): boolean =>
        before === undefined ? lua.less(a, b) : isTrue(lua.call(before, '', a, b)[0]);
      table.items.sort((a, b) => (isLess(a, b) ? -1 : isLess(b, a) ? 1 : 0));
      return [];
    },
  });
}
