import type { SqlValue } from '../../engine/c-api.ts';
import type { Statement } from '../../engine/statement.ts';
import { toSqlValue } from '../../engine/values.ts';

/** Binds values, arrays of values, and at most one object with the named parameters. */
export function bindParameters(statement: Statement, args: readonly unknown[]): void {
  const named = new Map<number, string>();
  const anonymous: number[] = [];
  for (const [index, name] of statement.parameterNames.entries())
    if (name === null) anonymous.push(index + 1);
    else named.set(index + 1, name.slice(1));
  const bindNext = (value: unknown): void => {
    const converted = convert(value);
    const position = anonymous.shift();
    if (position === undefined) throw new RangeError('Too many parameter values were provided');
    statement.bind(position, converted);
  };
  let hasObject = false;
  for (const arg of args)
    if (Array.isArray(arg)) for (const value of arg) bindNext(value);
    else if (typeof arg !== 'object' || arg === null || ArrayBuffer.isView(arg)) bindNext(arg);
    else if (isPlainObject(arg)) {
      if (hasObject)
        throw new TypeError('You cannot specify named parameters in two different objects');
      hasObject = true;
      for (const [position, name] of named) {
        if (!Object.hasOwn(arg, name)) throw new RangeError(`Missing named parameter "${name}"`);
        statement.bind(position, convert(Reflect.get(arg, name)));
      }
    } else if (named.size > 0)
      throw new TypeError('Named parameters can only be passed within plain objects');
    else bindNext(arg);
  if (named.size > 0 && !hasObject) throw new TypeError('Missing named parameters');
  if (anonymous.length > 0) throw new RangeError('Too few parameter values were provided');
}

function convert(value: unknown): SqlValue {
  const converted = toSqlValue(value ?? null);
  if (converted !== undefined) return converted;
  throw typeof value === 'bigint'
    ? new RangeError('The bound string, buffer, or bigint is too big')
    : new TypeError('SQLite3 can only bind numbers, strings, bigints, buffers, and null');
}

function isPlainObject(value: object): boolean {
  const prototype = Reflect.getPrototypeOf(value);
  return prototype === null || Reflect.getPrototypeOf(prototype) === null;
}
