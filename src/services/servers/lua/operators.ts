import { formatNumber, toNumber, toText } from './numbers.ts';
import { LuaTable } from './table.ts';
import { LuaError, isTrue, typeOf, type LuaFunction, type LuaValue } from './value.ts';

/** A script whose loops exceed this many iterations is assumed never to terminate. */
const MAX_LOOP_ITERATIONS = 50_000_000;

/** Stops a script that seems to be endless. Unlike a Lua error, `pcall` does not catch it. */
export class EndlessScript extends Error {}

/**
 * The runtime that compiled code calls for each operation. `what` names the operand in error
 * messages, as in `local 'job'`.
 */
export class Operators {
  /** The metatable of all strings. */
  readonly strings = new LuaTable();
  /** The line that is currently executing. */
  line = 0;
  iterations = 0;
  /** Decides the order in which tables are iterated. */
  hashSeed = 0;
  onUnsupported: ((feature: string) => void) | null = null;

  fail(text: string): never {
    throw new LuaError(`user_script:${this.line}: ${text}`);
  }

  /** Fails on something that Lua in Redis supports and this interpreter does not. */
  reject(feature: string): never {
    this.onUnsupported?.(feature);
    return this.fail(`${feature} is not simulated by splitbrain`);
  }

  turn(): void {
    this.iterations += 1;
    if (this.iterations > MAX_LOOP_ITERATIONS) throw new EndlessScript();
  }

  #handler(value: LuaValue, event: string): LuaValue {
    if (typeof value === 'string') return this.strings.get(event);
    return value instanceof LuaTable ? value.metatable?.get(event) : undefined;
  }

  index(value: LuaValue, key: LuaValue, label = ''): LuaValue {
    if (value instanceof LuaTable) {
      const found = value.get(key);
      if (found !== undefined || value.metatable === undefined) return found;
    }
    const handler = this.#handler(value, '__index');
    if (handler === undefined) {
      if (value instanceof LuaTable) return undefined;
      return this.fail(
        `attempt to index ${label === '' ? '' : `${label} `}(a ${typeOf(value)} value)`,
      );
    }
    return typeof handler === 'function' ? handler(value, key)[0] : this.index(handler, key);
  }

  setIndex(value: LuaValue, key: LuaValue, next: LuaValue, label = ''): void {
    if (value instanceof LuaTable) {
      const handler =
        value.metatable === undefined || value.get(key) !== undefined
          ? undefined
          : value.metatable.get('__newindex');
      if (handler === undefined) value.set(key, next);
      else if (typeof handler === 'function') handler(value, key, next);
      else this.setIndex(handler, key, next);
      return;
    }
    this.fail(`attempt to index ${label === '' ? '' : `${label} `}(a ${typeOf(value)} value)`);
  }

  call(called: LuaValue, label: string, ...args: LuaValue[]): readonly LuaValue[] {
    if (typeof called === 'function') return called(...args);
    const handler = this.#handler(called, '__call');
    if (typeof handler === 'function') return handler(called, ...args);
    return this.fail(
      `attempt to call ${label === '' ? '' : `${label} `}(a ${typeOf(called)} value)`,
    );
  }

  method(self: LuaValue, name: string, label: string, ...args: LuaValue[]): readonly LuaValue[] {
    return this.call(this.index(self, name, label), `method '${name}'`, self, ...args);
  }

  arithmetic(
    event: string,
    left: LuaValue,
    right: LuaValue,
    compute: (a: number, b: number) => number,
  ): LuaValue {
    const [a, b] = [toNumber(left), toNumber(right)];
    if (a !== undefined && b !== undefined) return compute(a, b);
    const handler = this.#handler(left, event) ?? this.#handler(right, event);
    if (typeof handler === 'function') return handler(left, right)[0];
    const culprit = a === undefined ? left : right;
    return this.fail(`attempt to perform arithmetic on a ${typeOf(culprit)} value`);
  }

  add(a: LuaValue, b: LuaValue): LuaValue {
    if (typeof a === 'number' && typeof b === 'number') return a + b;
    return this.arithmetic('__add', a, b, (x, y) => x + y);
  }

  subtract(a: LuaValue, b: LuaValue): LuaValue {
    if (typeof a === 'number' && typeof b === 'number') return a - b;
    return this.arithmetic('__sub', a, b, (x, y) => x - y);
  }

  multiply(a: LuaValue, b: LuaValue): LuaValue {
    return this.arithmetic('__mul', a, b, (x, y) => x * y);
  }

  divide(a: LuaValue, b: LuaValue): LuaValue {
    return this.arithmetic('__div', a, b, (x, y) => x / y);
  }

  modulo(a: LuaValue, b: LuaValue): LuaValue {
    return this.arithmetic('__mod', a, b, (x, y) => x - Math.floor(x / y) * y);
  }

  power(a: LuaValue, b: LuaValue): LuaValue {
    return this.arithmetic('__pow', a, b, (x, y) => x ** y);
  }

  negate(a: LuaValue): LuaValue {
    return this.arithmetic('__unm', a, a, (x) => -x);
  }

  not(a: LuaValue): boolean {
    return !isTrue(a);
  }

  lengthOf(a: LuaValue): LuaValue {
    if (typeof a === 'string' || a instanceof LuaTable) return a.length;
    return this.fail(`attempt to get length of a ${typeOf(a)} value`);
  }

  concat(a: LuaValue, b: LuaValue): LuaValue {
    const [left, right] = [toText(a), toText(b)];
    if (left !== undefined && right !== undefined) return left + right;
    const handler = this.#handler(a, '__concat') ?? this.#handler(b, '__concat');
    if (typeof handler === 'function') return handler(a, b)[0];
    return this.fail(`attempt to concatenate a ${typeOf(left === undefined ? a : b)} value`);
  }

  equals(a: LuaValue, b: LuaValue): boolean {
    if (a === b) return true;
    if (!(a instanceof LuaTable) || !(b instanceof LuaTable)) return false;
    const handler = a.metatable?.get('__eq');
    if (typeof handler !== 'function' || handler !== b.metatable?.get('__eq')) return false;
    return isTrue(handler(a, b)[0]);
  }

  less(a: LuaValue, b: LuaValue): boolean {
    return this.#compare('__lt', a, b, (x, y) => x < y);
  }

  lessOrEqual(a: LuaValue, b: LuaValue): boolean {
    return this.#compare('__le', a, b, (x, y) => x <= y);
  }

  greater(a: LuaValue, b: LuaValue): boolean {
    return this.less(b, a);
  }

  greaterOrEqual(a: LuaValue, b: LuaValue): boolean {
    return this.lessOrEqual(b, a);
  }

  #compare<T extends number | string>(
    event: string,
    a: LuaValue,
    b: LuaValue,
    compute: (x: T, y: T) => boolean,
  ): boolean {
    if (typeof a === typeof b && (typeof a === 'number' || typeof a === 'string'))
      return compute(a as T, b as T);
    const handler = this.#handler(a, event);
    if (typeof handler === 'function') return isTrue(handler(a, b)[0]);
    const [left, right] = [typeOf(a), typeOf(b)];
    return this.fail(
      left === right
        ? `attempt to compare two ${left} values`
        : `attempt to compare ${left} with ${right}`,
    );
  }

  table(items: readonly LuaValue[], entries: readonly (readonly [LuaValue, LuaValue])[]): LuaTable {
    const table = new LuaTable();
    for (const [key, value] of entries) this.setIndex(table, key, value);
    for (const [at, value] of items.entries()) table.set(at + 1, value);
    return table;
  }

  /** Converts a bound or the step of a numeric `for` to a number. */
  bound(value: LuaValue, name: string): number {
    return toNumber(value) ?? this.fail(`'for' ${name} must be a number`);
  }

  stringify(value: LuaValue): string {
    const handler = typeof value === 'string' ? undefined : this.#handler(value, '__tostring');
    if (typeof handler === 'function') return handler(value)[0] as string;
    if (typeof value === 'string') return value;
    if (typeof value === 'number') return formatNumber(value);
    if (value === undefined) return 'nil';
    return typeof value === 'boolean' ? String(value) : `${typeOf(value)}: 0x0`;
  }

  readonly isTrue = isTrue;
}

export type Compiled = (operators: Operators, globals: LuaTable) => LuaFunction;
