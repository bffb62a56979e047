import { NOT_INTEGER, SYNTAX, WRONG_TYPE, wrongArity } from '../errors.ts';
import { integerOf, integerReply, isInteger, MAX_INTEGER, MIN_INTEGER } from '../integers.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { error, isError, NIL, OK, type Reply } from '../reply.ts';
import { deadlineAhead, timeUnits, type TimeUnit } from './deadlines.ts';
import { decimalSum } from '../decimals.ts';
import { grows, reads } from './verb.ts';

/** The string commands. The range and bit commands treat each character as one byte. */
export const stringVerbs: Readonly<Record<string, Verb>> = {
  GET: { arity: [1, 1], needsFile: false, run: (args, keys) => stringOf(keys, args[0]!) },
  GETDEL: { arity: [1, 1], needsFile: true, run: getdel },
  STRLEN: {
    arity: [1, 1],
    needsFile: false,
    run: ([key], keys) => onString(keys, key!, (text) => keys.lengthOf(text ?? '')),
  },
  APPEND: { arity: [2, 2], needsFile: true, grows: true, run: append },
  INCR: { arity: [1, 1], needsFile: true, grows: true, run: ([key], keys) => add(keys, key!, 1n) },
  DECR: { arity: [1, 1], needsFile: true, grows: true, run: ([key], keys) => add(keys, key!, -1n) },
  INCRBY: { arity: [2, 2], needsFile: true, grows: true, run: incrby },
  DECRBY: { arity: [2, 2], needsFile: true, grows: true, run: decrby },
  SET: { arity: [2, Infinity], needsFile: true, grows: true, run: set },
  SETNX: {
    arity: [2, 2],
    needsFile: true,
    grows: true,
    run: ([key, value], keys) => {
      if (keys.live(key!) !== undefined) return 0;
      keys.store(key!, value!, null);
      return 1;
    },
  },
  SETEX: {
    arity: [3, 3],
    needsFile: true,
    grows: true,
    run: (args, keys) => setFor(args, keys, 'EX', 'setex'),
  },
  PSETEX: {
    arity: [3, 3],
    needsFile: true,
    grows: true,
    run: (args, keys) => setFor(args, keys, 'PX', 'psetex'),
  },
  GETSET: { arity: [2, 2], needsFile: true, grows: true, run: getset },
  GETEX: { arity: [1, Infinity], needsFile: true, run: getex },
  MGET: reads(
    1,
    (names, keys) =>
      names.map((name) => {
        const value = keys.get(name);
        return typeof value === 'string' ? value : NIL;
      }),
    Infinity,
  ),
  MSET: grows(
    2,
    (pairs, keys) => {
      if (pairs.length % 2 !== 0) return wrongArity('mset');
      storeAll(pairs, keys);
      return OK;
    },
    Infinity,
  ),
  MSETNX: grows(
    2,
    (pairs, keys) => {
      if (pairs.length % 2 !== 0) return wrongArity('msetnx');
      if (pairs.some((key, at) => at % 2 === 0 && keys.get(key) !== undefined)) return 0;
      storeAll(pairs, keys);
      return 1;
    },
    Infinity,
  ),
  GETRANGE: reads(3, getrange),
  SUBSTR: reads(3, getrange),
  SETRANGE: grows(3, ([key, place, part], keys) => {
    const offset = integerOf(place!);
    if (offset === null) return NOT_INTEGER;
    if (offset < 0n) return error('ERR offset is out of range');
    return onText(keys, key!, (text) => {
      if (part === '') return text.length;
      const from = Number(offset);
      if (from + part!.length > LONGEST_BYTES) return TOO_LONG;
      const whole =
        text.slice(0, from).padEnd(from, '\0') + part! + text.slice(from + part!.length);
      keys.put(key!, whole);
      return whole.length;
    });
  }),
  INCRBYFLOAT: grows(2, ([key, by], keys) =>
    onText(
      keys,
      key!,
      (text) => {
        const next = decimalSum(text, by!);
        if (next === null) return error('ERR value is not a valid float');
        if (next === undefined) return error('ERR increment would produce NaN or Infinity');
        keys.put(key!, next);
        return next;
      },
      '0',
    ),
  ),
  GETBIT: reads(2, ([key, place], keys) => {
    const offset = bitPlace(place!);
    if (offset === null) return error('ERR bit offset is not an integer or out of range');
    return onText(keys, key!, (text) => bitOf(text, offset));
  }),
  SETBIT: grows(3, ([key, place, bit], keys) => {
    const offset = bitPlace(place!);
    if (offset === null) return error('ERR bit offset is not an integer or out of range');
    if (bit !== '0' && bit !== '1') return error('ERR bit is not an integer or out of range');
    return onText(keys, key!, (text) => {
      const at = offset >> 3;
      const mask = 0x80 >> (offset & 7);
      const byte = text.charCodeAt(at) || 0;
      const next = String.fromCharCode(bit === '1' ? byte | mask : byte & ~mask);
      keys.put(key!, text.slice(0, at).padEnd(at, '\0') + next + text.slice(at + 1));
      return bitOf(text, offset);
    });
  }),
};

/** Returns the string, nil for a missing key, or a WRONGTYPE error. */
function stringOf(keys: KeyAccess, key: string): Reply {
  const value = keys.get(key);
  return typeof value === 'object' ? WRONG_TYPE : (value ?? NIL);
}

function getdel([key]: readonly string[], keys: KeyAccess): Reply {
  return onString(keys, key!, (text) => {
    if (text === undefined) return NIL;
    keys.put(key!, null);
    return text;
  });
}

function append([key, more]: readonly string[], keys: KeyAccess): Reply {
  return onString(keys, key!, (text) => {
    const whole = (text ?? '') + more!;
    keys.put(key!, whole);
    return keys.lengthOf(whole);
  });
}

function incrby([key, text]: readonly string[], keys: KeyAccess): Reply {
  const by = integerOf(text!);
  return by === null ? NOT_INTEGER : add(keys, key!, by);
}

function decrby([key, text]: readonly string[], keys: KeyAccess): Reply {
  const by = integerOf(text!);
  if (by === null) return NOT_INTEGER;
  // The negation of MIN_INTEGER does not fit in 64 bits.
  return by === MIN_INTEGER ? error('ERR decrement would overflow') : add(keys, key!, -by);
}

function add(keys: KeyAccess, key: string, by: bigint): Reply {
  return onString(keys, key, (text) => {
    const value = integerOf(text ?? '0');
    if (value === null) return NOT_INTEGER;
    const next = value + by;
    if (next > MAX_INTEGER || next < MIN_INTEGER)
      return error('ERR increment or decrement would overflow');
    keys.put(key, String(next));
    return integerReply(next);
  });
}

function onString(keys: KeyAccess, key: string, then: (text: string | undefined) => Reply): Reply {
  const value = keys.get(key);
  return typeof value === 'object' ? WRONG_TYPE : then(value);
}

/**
 * Options of SET and GETEX, in upper case. An option may be repeated, but not combined with another
 * of its kind.
 */
interface Options {
  /** NX or XX. */
  condition: string | null;
  /** KEEPTTL, PERSIST, or a time unit such as EX. */
  expiry: string | null;
  time: { readonly unit: TimeUnit; readonly text: string } | null;
  get: boolean;
}

const SET_OPTIONS: ReadonlySet<string> = new Set([
  'NX',
  'XX',
  'GET',
  'KEEPTTL',
  ...timeUnits.keys(),
]);
const GETEX_OPTIONS: ReadonlySet<string> = new Set(['PERSIST', ...timeUnits.keys()]);

function set(args: readonly string[], keys: KeyAccess): Reply {
  const options = optionsOf(args, 2, SET_OPTIONS);
  if (options === null) return SYNTAX;
  const { condition, expiry, time, get } = options;
  const deadlineMs = time === null ? null : deadlineAhead(time.text, time.unit, keys.nowMs, 'set');
  if (typeof deadlineMs === 'object' && deadlineMs !== null) return deadlineMs;
  const key = args[0]!;
  const before = keys.live(key);
  const old = get ? stringOf(keys, key) : NIL;
  if (isError(old)) return old;
  const refused = condition === (before === undefined ? 'XX' : 'NX');
  // A plain SET clears the key's TTL.
  if (!refused)
    keys.store(key, args[1]!, expiry === 'KEEPTTL' ? (before?.deadlineMs ?? null) : deadlineMs);
  if (get) return old;
  return refused ? NIL : OK;
}

function setFor(
  [key, text, value]: readonly string[],
  keys: KeyAccess,
  unit: string,
  verb: string,
): Reply {
  const deadlineMs = deadlineAhead(text!, timeUnits.get(unit)!, keys.nowMs, verb);
  if (typeof deadlineMs !== 'number') return deadlineMs;
  keys.store(key!, value!, deadlineMs);
  return OK;
}

function getset([key, value]: readonly string[], keys: KeyAccess): Reply {
  const old = stringOf(keys, key!);
  if (!isError(old)) keys.store(key!, value!, null);
  return old;
}

/** As in Redis, a missing key returns nil before the expiry time is validated. */
function getex([key, ...words]: readonly string[], keys: KeyAccess): Reply {
  const options = optionsOf(words, 0, GETEX_OPTIONS);
  if (options === null) return SYNTAX;
  const text = stringOf(keys, key!);
  if (typeof text !== 'string') return text;
  const { expiry, time } = options;
  if (time !== null) {
    const deadlineMs = deadlineAhead(time.text, time.unit, keys.nowMs, 'getex');
    if (typeof deadlineMs !== 'number') return deadlineMs;
    if (deadlineMs <= keys.nowMs) keys.put(key!, null);
    else keys.store(key!, text, deadlineMs);
  } else if (expiry === 'PERSIST' && keys.live(key!)!.deadlineMs !== null)
    keys.store(key!, text, null);
  return text;
}

/**
 * Parses the options starting at index `first`. Returns null if an option is unknown, has no time
 * argument, or conflicts with an earlier one.
 */
function optionsOf(
  words: readonly string[],
  first: number,
  known: ReadonlySet<string>,
): Options | null {
  const options: Options = { condition: null, expiry: null, time: null, get: false };
  for (let at = first; at < words.length; at += 1) {
    let option = words[at]!;
    if (!known.has(option)) {
      option = option.toUpperCase();
      if (!known.has(option)) return null;
    }
    if (option === 'GET') options.get = true;
    else if (option === 'NX' || option === 'XX') {
      if ((options.condition ??= option) !== option) return null;
    } else {
      if ((options.expiry ??= option) !== option) return null;
      const unit = timeUnits.get(option);
      if (unit === undefined) continue;
      at += 1;
      if (at === words.length) return null;
      options.time = { unit, text: words[at]! };
    }
  }
  return options;
}

const LONGEST_BYTES = 512 * 1024 * 1024;
const TOO_LONG = error('ERR string exceeds maximum allowed size (proto-max-bulk-len)');

function storeAll(pairs: readonly string[], keys: KeyAccess): void {
  for (let at = 0; at < pairs.length; at += 2) keys.store(pairs[at]!, pairs[at + 1]!, null);
}

function getrange([key, start, stop]: readonly string[], keys: KeyAccess): Reply {
  if (!isInteger(start!) || !isInteger(stop!)) return NOT_INTEGER;
  return onText(keys, key!, (text) => {
    if (Number(start) < 0 && Number(stop) < 0 && Number(start) > Number(stop)) return '';
    const from = Number(start) < 0 ? Math.max(0, text.length + Number(start)) : Number(start);
    const to = Number(stop) < 0 ? text.length + Number(stop) : Number(stop);
    // A negative end index is clamped to 0.
    return text.slice(from, Math.max(from, Math.max(0, to) + 1));
  });
}

function bitPlace(text: string): number | null {
  const place = integerOf(text);
  return place === null || place < 0n || place >= LONGEST_BYTES * 8 ? null : Number(place);
}

function bitOf(text: string, place: number): number {
  return ((text.charCodeAt(place >> 3) || 0) >> (7 - (place & 7))) & 1;
}

function onText(keys: KeyAccess, key: string, then: (text: string) => Reply, missing = ''): Reply {
  const value = keys.get(key);
  return typeof value === 'object' ? WRONG_TYPE : then(value ?? missing);
}
