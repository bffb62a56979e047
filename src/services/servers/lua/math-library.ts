import { library, type Arguments, type Native } from './arguments.ts';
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
const MOST = 2_147_483_647;

/**
 * Lua's `math` library. `math.random` uses Redis' rand48 generator, which has a fixed seed at
 * server start.
 */
export class MathLibrary {
  readonly table: LuaTable;
  #state = 0x1234_abcd_330en;

  constructor(lua: Operators) {
    const plain = Object.fromEntries(
      PLAIN.map((name): [string, Native] => [name, (given) => Math[name](given.number(1))]),
    );
    const all = (given: Arguments): number[] => given.all.map((_, at) => given.number(at + 1));
    this.table = library(lua, {
      ...plain,
      atan2: (given) => Math.atan2(given.number(1), given.number(2)),
      deg: (given) => (given.number(1) * 180) / Math.PI,
      rad: (given) => (given.number(1) * Math.PI) / 180,
      fmod: (given) => given.number(1) % given.number(2),
      mod: (given) => given.number(1) % given.number(2),
      ldexp: (given) => given.number(1) * 2 ** given.integer(2),
      max: (given) => Math.max(given.number(1), ...all(given)),
      min: (given) => Math.min(given.number(1), ...all(given)),
      modf: (given) => [Math.trunc(given.number(1)), given.number(1) % 1],
      pow: (given) => given.number(1) ** given.number(2),
      random: (given) => this.#random(given),
      randomseed: (given) => {
        // Follows `redisSrand48`.
        this.#state = (BigInt.asUintN(32, BigInt(given.integer(1))) << 16n) | 0x330en;
        return [];
      },
    });
    this.table.set('pi', Math.PI);
    this.table.set('huge', Infinity);
  }

  #random(given: Arguments): number {
    this.#state = BigInt.asUintN(48, this.#state * 0x5_deec_e66dn + 0xbn);
    const drawn = (Number(this.#state >> 17n) % MOST) / MOST;
    if (given.all.length === 0) return drawn;
    const [least, greatest] =
      given.all.length === 1 ? [1, given.integer(1)] : [given.integer(1), given.integer(2)];
    if (least > greatest) given.fail(given.all.length, 'interval is empty');
    return Math.floor(drawn * (greatest - least + 1)) + least;
  }
}
