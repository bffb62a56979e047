import { Arguments, type Native } from './arguments.ts';
import { formatGeneral } from './numbers.ts';
import type { Operators } from './operators.ts';
import { Matcher } from './patterns.ts';
import { LuaTable } from './table.ts';
import { isTrue, typeOf, type LuaValue } from './value.ts';

/** Creates Lua's `string` functions. Strings hold one byte per character. */
export function createStringFunctions(lua: Operators): Readonly<Record<string, Native>> {
  return {
    byte: (args) => {
      const text = args.text(1);
      const from = resolvePosition(args.integer(2, 1), text.length);
      const to = resolvePosition(args.integer(3, from), text.length);
      return Array.from(text.slice(Math.max(0, from - 1), to), (char) => char.charCodeAt(0));
    },
    char: (args) =>
      String.fromCharCode(
        ...args.all.map((_, at) => {
          const code = args.integer(at + 1);
          return code >= 0 && code < 256 ? code : args.fail(at + 1, 'invalid value');
        }),
      ),
    find: (args) => find(lua, args, true),
    match: (args) => find(lua, args, false),
    gmatch: (args) => gmatch(lua, args),
    gfind: (args) => gmatch(lua, args),
    gsub: (args) => gsub(lua, args),
    format: (args) => format(lua, args),
    len: (args) => args.text(1).length,
    lower: (args) => args.text(1).replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
    upper: (args) => args.text(1).replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
    rep: (args) => args.text(1).repeat(Math.max(0, args.integer(2))),
    reverse: (args) => Array.from(args.text(1)).reverse().join(''),
    sub: (args) => {
      const text = args.text(1);
      const from = resolvePosition(args.integer(2, 1), text.length);
      return text.slice(
        Math.max(0, from - 1),
        Math.max(0, resolvePosition(args.integer(3, -1), text.length)),
      );
    },
  };
}

/** Negative positions count from the end. */
function resolvePosition(position: number, length: number): number {
  return position < 0 ? Math.max(0, length + position + 1) : position;
}

function find(lua: Operators, args: Arguments, returnsPosition: boolean): LuaValue[] {
  const [text, pattern] = [args.text(1), args.text(2)];
  const start = Math.max(0, resolvePosition(args.integer(3, 1), text.length) - 1);
  if (start > text.length) return [undefined];
  if (returnsPosition && (isTrue(args.all[3]) || !/[\^$*+?.([%-]/.test(pattern))) {
    const at = text.indexOf(pattern, start);
    return at < 0 ? [undefined] : [at + 1, at + pattern.length];
  }
  const found = search(new Matcher(text, pattern, lua), text, pattern, start);
  if (found === null) return [undefined];
  const { matcher, from, to } = found;
  if (!returnsPosition) return matcher.values(from, to);
  return [from + 1, to, ...(matcher.captures.length === 0 ? [] : matcher.values(from, to))];
}

interface Found {
  readonly matcher: Matcher;
  readonly from: number;
  readonly to: number;
}

function search(matcher: Matcher, text: string, pattern: string, start: number): Found | null {
  const isAnchored = pattern.startsWith('^');
  for (let from = start; from <= text.length; from += 1) {
    const to = matcher.at(from, isAnchored ? 1 : 0);
    if (to >= 0) return { matcher, from, to };
    if (isAnchored) break;
  }
  return null;
}

function gmatch(lua: Operators, args: Arguments): LuaValue {
  const [text, pattern] = [args.text(1), args.text(2)];
  let next = 0;
  return () => {
    const matcher = new Matcher(text, pattern, lua);
    for (; next <= text.length; next += 1) {
      const from = next;
      const to = matcher.at(from, 0);
      if (to < 0) continue;
      next = to === from ? to + 1 : to;
      return matcher.values(from, to);
    }
    return [undefined];
  };
}

function gsub(lua: Operators, args: Arguments): LuaValue[] {
  const [text, pattern] = [args.text(1), args.text(2)];
  const by = args.all[2];
  if (!['number', 'string', 'function', 'table'].includes(typeOf(by)))
    args.fail(3, 'string/function/table expected');
  const limit = args.integer(4, Infinity);
  const isAnchored = pattern.startsWith('^');
  const matcher = new Matcher(text, pattern, lua);
  let result = '';
  let at = 0;
  let count = 0;
  while (count < limit) {
    const to = matcher.at(at, isAnchored ? 1 : 0);
    if (to >= 0) {
      count += 1;
      result += replacement(lua, by, text.slice(at, to), matcher.values(at, to));
    }
    if (to > at) at = to;
    else if (at < text.length) {
      result += text[at]!;
      at += 1;
    } else break;
    if (isAnchored) break;
  }
  return [result + text.slice(at), count];
}

function replacement(
  lua: Operators,
  by: LuaValue,
  whole: string,
  values: readonly LuaValue[],
): string {
  if (typeof by === 'string' || typeof by === 'number')
    return lua.stringify(by).replace(/%([\s\S]?)/g, (_, next: string) => {
      if (!/\d/.test(next)) return next;
      if (next === '0') return whole;
      const value = values[Number(next) - 1];
      return value === undefined ? lua.fail('invalid capture index') : lua.stringify(value);
    });
  const value = by instanceof LuaTable ? lua.index(by, values[0]) : lua.call(by, '', ...values)[0];
  if (!isTrue(value)) return whole;
  if (typeof value === 'string' || typeof value === 'number') return lua.stringify(value);
  return lua.fail(`invalid replacement value (a ${typeOf(value)})`);
}

const DIRECTIVE = /%([-+ #0]*)(\d*)(?:\.(\d*))?([\s\S]?)/g;

function format(lua: Operators, args: Arguments): string {
  let position = 1;
  return args
    .text(1)
    .replace(
      DIRECTIVE,
      (_, flags: string, width: string, precision: string | undefined, type: string) => {
        if (type === '%') return '%';
        position += 1;
        const digits = precision === undefined ? undefined : Number(precision);
        const text = formatArgument(lua, args, position, type, digits, flags);
        return pad(text, flags, Number(width), type);
      },
    );
}

function formatArgument(
  lua: Operators,
  args: Arguments,
  position: number,
  type: string,
  digits: number | undefined,
  flags: string,
): string {
  const whole = (): bigint => BigInt(args.integer(position));
  const signed = (text: string): string =>
    text.startsWith('-') ? text : `${/[+ ]/.exec(flags)?.[0] ?? ''}${text}`;
  switch (type) {
    case 'd':
    case 'i': {
      const size = whole();
      const text = String(size < 0n ? -size : size).padStart(digits ?? 1, '0');
      return signed(size < 0n ? `-${text}` : text);
    }
    case 'u':
      return String(BigInt.asUintN(64, whole()));
    case 'o':
      return BigInt.asUintN(64, whole()).toString(8);
    case 'x':
    case 'X': {
      const text = BigInt.asUintN(64, whole())
        .toString(16)
        .padStart(digits ?? 1, '0');
      return type === 'x' ? text : text.toUpperCase();
    }
    case 'c':
      return String.fromCharCode(args.integer(position) & 0xff);
    case 'e':
    case 'E':
    case 'f':
    case 'g':
    case 'G': {
      const text = formatFloat(args.number(position), type.toLowerCase(), digits ?? 6, flags);
      return signed(type === type.toLowerCase() ? text : text.toUpperCase());
    }
    case 'q':
      return `"${args.text(position).replace(/["\\\n\r\0]/g, (char) => QUOTED[char]!)}"`;
    case 's': {
      if (position > args.all.length) args.fail(position, 'string expected, got no value');
      return args.text(position, lua.stringify(args.all[position - 1])).slice(0, digits);
    }
    default:
      return lua.fail(`invalid option '%${type}' to 'format'`);
  }
}

const QUOTED: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\n': '\\\n',
  '\r': '\\r',
  '\0': '\\000',
};

function formatFloat(value: number, type: string, digits: number, flags: string): string {
  if (!Number.isFinite(value) || type === 'g')
    return formatGeneral(value, digits, flags.includes('#'));
  if (type === 'e') return value.toExponential(digits).replace(/e([+-])(\d)$/, 'e$10$2');
  // From 1e21 upwards, `toFixed` switches to exponential notation.
  if (Math.abs(value) < 1e21) return value.toFixed(digits);
  return `${BigInt(value)}${digits > 0 ? `.${'0'.repeat(digits)}` : ''}`;
}

function pad(text: string, flags: string, width: number, type: string): string {
  if (flags.includes('-')) return text.padEnd(width);
  if (!flags.includes('0') || 'sqc'.includes(type)) return text.padStart(width);
  const [sign] = /^[+\- ]?/.exec(text)!;
  return sign + text.slice(sign.length).padStart(width - sign.length, '0');
}
