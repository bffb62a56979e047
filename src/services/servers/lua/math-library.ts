import { createLibrary, type Arguments, type Native } from './arguments.ts';
import type { Operators } from './operators.ts';
import type { LuaTable } from './table.ts';

const PLAIN = [
  'abs',
  'acos',
  'asin',
  'atan',
  'ceil',
  'cos',
  'cosh',
  'exp',
  'floor',
  'log',
  'log10',
  'sin',
  'sinh',
  'sqrt',
  'tan',
  'tanh',
] as const;
const RAND_MAX = 2_147_483_647;

/**
 * Lua's `math` library. `math.random` uses Redis' rand48 generator, which has a fixed seed at
 * server start.
 */
export class MathLibrary {
  readonly table: LuaTable;
  #state = 0x1234_abcd_330en;

  constructor(lua: Operators) {
    const plain = Object.fromEntries(
      PLAIN.map((name): [string, Native] => [name, (args) => Math[name](args.number(1))]),
    );
    const all = (args: Arguments): number[] => args.all.map((_, at) => args.number(at + 1));
    this.table = createLibrary(lua, {
      ...plain,
      atan2: (args) => Math.atan2(args.number(1), args.number(2)),
      deg: (args) => (args.number(1) * 180) / Math.PI,
      rad: (args) => (args.number(1) * Math.PI) / 180,
      fmod: (args) => args.number(1) % args.number(2),
      mod: (args) => args.number(1) % args.number(2),
      ldexp: (args) => args.number(1) * 2 ** args.integer(2),
      max: (args) => Math.max(args.number(1), ...all(args)),
      min: (args) => Math.min(args.number(1), ...all(args)),
      modf: (args) => [Math.trunc(args.number(1)), args.number(1) % 1],
      pow: (args) => args.number(1) ** args.number(2),
      random: (args) => this.#random(args),
      randomseed: (args) => {
        // Follows `redisSrand48`.
        this.#state = (BigInt.asUintN(32, BigInt(args.integer(1))) << 16n) | 0x330en;
        return [];
      },
    });
    this.table.set('pi', Math.PI);
    this.table.set('huge', Infinity);
  }

  #random(args: Arguments): number {
    this.#state = BigInt.asUintN(48, this.#state * 0x5_deec_e66dn + 0xbn);
    const fraction = (Number(this.#state >> 17n) % RAND_MAX) / RAND_MAX;
    if (args.all.length === 0) return fraction;
    const [min, max] =
      args.all.length === 1 ? [1, args.integer(1)] : [args.integer(1), args.integer(2)];
    if (min > max) args.fail(args.all.length, 'interval is empty');
    return Math.floor(fraction * (max - min + 1)) + min;
  }
}
