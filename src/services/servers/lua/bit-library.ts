import { createLibrary } from './arguments.ts';
import type { Operators } from './operators.ts';
import type { LuaTable } from './table.ts';

/** Creates LuaJIT's 32-bit `bit` library. */
export function createBitLibrary(lua: Operators): LuaTable {
  const bits = (value: number): number => Number(BigInt.asIntN(32, BigInt(Math.round(value))));
  const fold =
    (join: (a: number, b: number) => number) =>
    (args: { all: readonly unknown[]; number: (place: number) => number }): number =>
      args.all.map((_, at) => bits(args.number(at + 1))).reduce(join);
  return createLibrary(lua, {
    tobit: (args) => bits(args.number(1)),
    bnot: (args) => ~bits(args.number(1)),
    band: fold((a, b) => a & b),
    bor: fold((a, b) => a | b),
    bxor: fold((a, b) => a ^ b),
    lshift: (args) => bits(args.number(1)) << (args.integer(2) & 31),
    rshift: (args) => (bits(args.number(1)) >>> (args.integer(2) & 31)) | 0,
    arshift: (args) => bits(args.number(1)) >> (args.integer(2) & 31),
    rol: (args) => {
      const [value, by] = [bits(args.number(1)), args.integer(2) & 31];
      return (value << by) | (value >>> (32 - by));
    },
    ror: (args) => {
      const [value, by] = [bits(args.number(1)), args.integer(2) & 31];
      return (value >>> by) | (value << (32 - by));
    },
    bswap: (args) => {
      const value = bits(args.number(1));
      return (value << 24) | ((value & 0xff00) << 8) | ((value >>> 8) & 0xff00) | (value >>> 24);
    },
    tohex: (args) => {
      const digits = args.integer(2, 8);
      const text = (bits(args.number(1)) >>> 0).toString(16).padStart(8, '0');
      return (digits < 0 ? text.toUpperCase() : text).slice(-Math.abs(digits));
    },
  });
}
