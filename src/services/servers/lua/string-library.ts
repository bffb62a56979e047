import { Arguments, type Native } from './arguments.ts';
import { general } from './numbers.ts';
import type { Operators } from './operators.ts';
import { Matcher } from './patterns.ts';
import { LuaTable } from './table.ts';
import { isTrue, typeOf, type LuaValue } from './value.ts';

/** Creates Lua's `string` functions. Strings hold one byte per character. */
export function stringFunctions(lua: Operators): Readonly<Record<string, Native>> {
  return {
    byte: (given) => {
      const text = given.text(1);
      const from = placeOf(given.integer(2, 1), text.length);
      const to = placeOf(given.integer(3, from), text.length);
      return Array.from(text.slice(Math.max(0, from - 1), to), (char) => char.charCodeAt(0));
    },
    char: (given) =>
      String.fromCharCode(
        ...given.all.map((_, at) => {
          const code = given.integer(at + 1);
          return code >= 0 && code < 256 ? code : given.fail(at + 1, 'invalid value');
        }),
      ),
    find: (given) => find(lua, given, true),
    match: (given) => find(lua, given, false),
    gmatch: (given) => gmatch(lua, given),
    gfind: (given) => gmatch(lua, given),
    gsub: (given) => gsub(lua, given),
    format: (given) => format(lua, given),
    len: (given) => given.text(1).length,
    lower: (given) => given.text(1).replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
    upper: (given) => given.text(1).replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
    rep: (given) => given.text(1).repeat(Math.max(0, given.integer(2))),
    reverse: (given) => Array.from(given.text(1)).reverse().join(''),
    sub: (given) => {
      const text = given.text(1);
      const from = placeOf(given.integer(2, 1), text.length);
      return text.slice(
        Math.max(0, from - 1),
        Math.max(0, placeOf(given.integer(3, -1), text.length)),
      );
    },
  };
}

/** Negative positions count from the end. */
function placeOf(place: number, length: number): number {
  return place < 0 ? Math.max(0, length + place + 1) : place;
}

function find(lua: Operators, given: Arguments, tellsPlace: boolean): LuaValue[] {
  const [text, pattern] = [given.text(1), given.text(2)];
  const start = Math.max(0, placeOf(given.integer(3, 1), text.length) - 1);
  if (start > text.length) return [undefined];
  if (tellsPlace && (isTrue(given.all[3]) || !/[\^$*+?.([%-]/.test(pattern))) {
    const at = text.indexOf(pattern, start);
    return at < 0 ? [undefined] : [at + 1, at + pattern.length];
  }
  const found = search(new Matcher(text, pattern, lua), text, pattern, start);
  if (found === null) return [undefined];
  const { matcher, from, to } = found;
  if (!tellsPlace) return matcher.values(from, to);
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

function gmatch(lua: Operators, given: Arguments): LuaValue {
  const [text, pattern] = [given.text(1), given.text(2)];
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

function gsub(lua: Operators, given: Arguments): LuaValue[] {
  const [text, pattern] = [given.text(1), given.text(2)];
  const by = given.all[2];
  if (!['number', 'string', 'function', 'table'].includes(typeOf(by)))
    given.fail(3, 'string/function/table expected');
  const most = given.integer(4, Infinity);
  const isAnchored = pattern.startsWith('^');
  const matcher = new Matcher(text, pattern, lua);
  let result = '';
  let at = 0;
  let count = 0;
  while (count < most) {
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
    return lua.textOf(by).replace(/%([\s\S]?)/g, (_, next: string) => {
      if (!/\d/.test(next)) return next;
      if (next === '0') return whole;
      const value = values[Number(next) - 1];
      return value === undefined ? lua.fail('invalid capture index') : lua.textOf(value);
    });
  const value = by instanceof LuaTable ? lua.index(by, values[0]) : lua.call(by, '', ...values)[0];
  if (!isTrue(value)) return whole;
  if (typeof value === 'string' || typeof value === 'number') return lua.textOf(value);
  return lua.fail(`invalid replacement value (a ${typeOf(value)})`);
}

const DIRECTIVE = /%([-+ #0]*)(\d*)(?:\.(\d*))?([\s\S]?)/g;

function format(lua: Operators, given: Arguments): string {
  let place = 1;
  return given
    .text(1)
    .replace(
      DIRECTIVE,
      (_, flags: string, width: string, precision: string | undefined, type: string) => {
        if (type === '%') return '%';
        place += 1;
        const digits = precision === undefined ? undefined : Number(precision);
        const text = formatted(lua, given, place, type, digits, flags);
        return padded(text, flags, Number(width), type);
      },
    );
}

function formatted(
  lua: Operators,
  given: Arguments,
  place: number,
  type: string,
  digits: number | undefined,
  flags: string,
): string {
  const whole = (): bigint => BigInt(given.integer(place));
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
      return String.fromCharCode(given.integer(place) & 0xff);
    case 'e':
    case 'E':
    case 'f':
    case 'g':
    case 'G': {
      const text = floating(given.number(place), type.toLowerCase(), digits ?? 6, flags);
      return signed(type === type.toLowerCase() ? text : text.toUpperCase());
    }
    case 'q':
      return `"${given.text(place).replace(/["\\\n\r\0]/g, (char) => QUOTED[char]!)}"`;
    case 's': {
      if (place > given.all.length) given.fail(place, 'string expected, got no value');
      return given.text(place, lua.textOf(given.all[place - 1])).slice(0, digits);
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

function floating(value: number, type: string, digits: number, flags: string): string {
  if (!Number.isFinite(value) || type === 'g') return general(value, digits, flags.includes('#'));
  if (type === 'e') return value.toExponential(digits).replace(/e([+-])(\d)$/, 'e$10$2');
  // From 1e21 upwards, `toFixed` switches to exponential notation.
  if (Math.abs(value) < 1e21) return value.toFixed(digits);
  return `${BigInt(value)}${digits > 0 ? `.${'0'.repeat(digits)}` : ''}`;
}

function padded(text: string, flags: string, width: number, type: string): string {
  if (flags.includes('-')) return text.padEnd(width);
  if (!flags.includes('0') || 'sqc'.includes(type)) return text.padStart(width);
  const [sign] = /^[+\- ]?/.exec(text)!;
  return sign + text.slice(sign.length).padStart(width - sign.length, '0');
}
