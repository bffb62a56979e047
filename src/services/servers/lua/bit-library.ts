import { library } from './arguments.ts';
import type { Operators } from './operators.ts';
import type { LuaTable } from './table.ts';

/** Creates LuaJIT's 32-bit `bit` library. */
export function bitLibrary(lua: Operators): LuaTable {
  const bits = (value: number): number => Number(BigInt.asIntN(32, BigInt(Math.round(value))));
  const fold =
    (join: (a: number, b: number) => number) =>
    (given: { all: readonly unknown[]; number: (place: number) => number }): number =>
      given.all.map((_, at) => bits(given.number(at + 1))).reduce(join);
  return library(lua, {
    tobit: (given) => bits(given.number(1)),
    bnot: (given) => ~bits(given.number(1)),
    band: fold((a, b) => a & b),
    bor: fold((a, b) => a | b),
    bxor: fold((a, b) => a ^ b),
    lshift: (given) => bits(given.number(1)) << (given.integer(2) & 31),
    rshift: (given) => (bits(given.number(1)) >>> (given.integer(2) & 31)) | 0,
    arshift: (given) => bits(given.number(1)) >> (given.integer(2) & 31),
    rol: (given) => {
      const [value, by] = [bits(given.number(1)), given.integer(2) & 31];
      return (value << by) | (value >>> (32 - by));
    },
    ror: (given) => {
      const [value, by] = [bits(given.number(1)), given.integer(2) & 31];
      return (value >>> by) | (value << (32 - by));
    },
    bswap: (given) => {
      const value = bits(given.number(1));
      return (value << 24) | ((value & 0xff00) << 8) | ((value >>> 8) & 0xff00) | (value >>> 24);
    },
    tohex: (given) => {
      const digits = given.integer(2, 8);
      const text = (bits(given.number(1)) >>> 0).toString(16).padStart(8, '0');
      return (digits < 0 ? text.toUpperCase() : text).slice(-Math.abs(digits));
    },
  });
}
