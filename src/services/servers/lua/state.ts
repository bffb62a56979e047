// Overview: Lua 5.1 for Redis scripts. `compile.ts` translates Lua to JavaScript, and the other
// files implement tables, operators and the libraries that Redis provides.

import { createLibrary, wrapNative } from './arguments.ts';
import { createBaseFunctions, createTableLibrary } from './base-library.ts';
import { createBitLibrary } from './bit-library.ts';
import { createCjsonLibrary } from './cjson.ts';
import { createCmsgpackLibrary } from './cmsgpack.ts';
import { MathLibrary } from './math-library.ts';
import { formatGeneral } from './numbers.ts';
import { Operators, type Compiled } from './operators.ts';
import { createStringFunctions } from './string-library.ts';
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
    for (const [name, value] of Object.entries(createBaseFunctions(lua))) this.define(name, value);
    const strings = createLibrary(lua, createStringFunctions(lua));
    lua.strings.set('__index', strings);
    this.define('string', strings);
    this.define('math', new MathLibrary(lua).table);
    this.define('table', createTableLibrary(lua));
    this.define('bit', createBitLibrary(lua));
    this.define('cjson', createCjsonLibrary(lua));
    this.define('cmsgpack', createCmsgpackLibrary(lua));
    this.define('os', createLibrary(lua, { clock: () => 0 }));
    for (const [owner, names] of Object.entries(MISSING_FUNCTIONS)) {
      const table = this.#globals.get(owner) as LuaTable;
      for (const name of names) table.set(name, () => lua.reject(`${owner}.${name}`));
    }
    this.define('_G', this.#globals);
    this.define('_VERSION', 'Lua 5.1');
    const metatable = new LuaTable();
    metatable.set(
      '__index',
      wrapNative(lua, '', ({ all: [, name] }) =>
        MISSING.includes(name as string)
          ? lua.reject(name as string)
          : lua.fail(
              `Script attempted to access nonexistent global variable '${lua.stringify(name)}'`,
            ),
      ),
    );
    metatable.set(
      '__newindex',
      wrapNative(lua, '', () => lua.fail('Attempt to modify a readonly table')),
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
    this.operators.iterations = 0;
    return script();
  }

  textOf(value: LuaValue): string {
    return this.operators.stringify(value);
  }

  /** Converts a value to a command argument. Redis formats numbers with full precision. */
  toCommandArgument(value: string | number): string {
    return typeof value === 'string' ? value : formatGeneral(value, 17);
  }
}
