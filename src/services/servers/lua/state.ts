import { library, native } from './arguments.ts';
import { baseFunctions, tableLibrary } from './base-library.ts';
import { bitLibrary } from './bit-library.ts';
import { cjsonLibrary } from './cjson.ts';
import { cmsgpackLibrary } from './cmsgpack.ts';
import { MathLibrary } from './math-library.ts';
import { general } from './numbers.ts';
import { Operators, type Compiled } from './operators.ts';
import { stringFunctions } from './string-library.ts';
import { LuaTable } from './table.ts';
import type { LuaFunction, LuaValue } from './value.ts';

/** Globals that Redis' Lua has and this interpreter lacks. */
const MISSING = [
  'coroutine',
  'loadstring',
  'load',
  'struct',
  'collectgarbage',
  'getfenv',
  'setfenv',
  'gcinfo',
];
const MISSING_FUNCTIONS = {
  cjson: ['new'],
  math: ['frexp'],
  string: ['dump'],
  table: ['foreach', 'foreachi'],
};

/** A Lua environment as Redis sets it up. All scripts share it, and none can create globals. */
export class LuaState {
  readonly operators = new Operators();
  readonly #globals = new LuaTable();

  constructor() {
    const lua = this.operators;
    for (const [name, value] of Object.entries(baseFunctions(lua))) this.define(name, value);
    const strings = library(lua, stringFunctions(lua));
    lua.strings.set('__index', strings);
    this.define('string', strings);
    this.define('math', new MathLibrary(lua).table);
    this.define('table', tableLibrary(lua));
    this.define('bit', bitLibrary(lua));
    this.define('cjson', cjsonLibrary(lua));
    this.define('cmsgpack', cmsgpackLibrary(lua));
    this.define('os', library(lua, { clock: () => 0 }));
    for (const [owner, names] of Object.entries(MISSING_FUNCTIONS)) {
      const table = this.#globals.get(owner) as LuaTable;
      for (const name of names) table.set(name, () => lua.reject(`${owner}.${name}`));
    }
    this.define('_G', this.#globals);
    this.define('_VERSION', 'Lua 5.1');
    const metatable = new LuaTable();
    metatable.set(
      '__index',
      native(lua, '', ({ all: [, name] }) =>
        MISSING.includes(name as string)
          ? lua.reject(name as string)
          : lua.fail(
              `Script attempted to access nonexistent global variable '${lua.textOf(name)}'`,
            ),
      ),
    );
    metatable.set(
      '__newindex',
      native(lua, '', () => lua.fail('Attempt to modify a readonly table')),
    );
    this.#globals.metatable = metatable;
  }

  get line(): number {
    return this.operators.line;
  }

  define(name: string, value: LuaValue): void {
    this.#globals.set(name, value);
  }

  bind(code: Compiled): LuaFunction {
    return code(this.operators, this.#globals);
  }

  run(script: LuaFunction): readonly LuaValue[] {
    this.operators.turns = 0;
    return script();
  }

  textOf(value: LuaValue): string {
    return this.operators.textOf(value);
  }

  /** Converts a value to a command argument. Redis formats numbers with full precision. */
  wordOf(value: string | number): string {
    return typeof value === 'string' ? value : general(value, 17);
  }
}
