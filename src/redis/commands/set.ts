import { deadlineAhead, timeUnits } from './deadlines.ts';
import type { TimeUnit } from './deadlines.ts';
import { SYNTAX } from '../errors.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { NIL, OK, isError } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { stringOf } from './strings.ts';

/** SET, its older forms, and GETEX, which reads options as SET does. */
export const setVerbs: Readonly<Record<string, Verb>> = {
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
};

/** Options in capitals. Of each kind one may be given, and that one more than once. */
interface Options {
  /** NX or XX. */
  condition: string | null;
  /** What becomes of the time to live: KEEPTTL, PERSIST, or a unit of time. */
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
  // A plain SET takes the time to live away with the value it replaces.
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

/** A missing key answers before the time is read, as in Redis. */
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

/** The options among the words from `first` on, or null when one is unknown, lacks its time, or is excluded by one before it. */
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
