import { parseInteger, isInteger } from '../integers.ts';
import { NOT_INTEGER, NOT_POSITIVE, SYNTAX, WRONG_TYPE } from '../errors.ts';
import type { KeyAccess, CommandHandler } from '../key-access.ts';
import { error, NIL, OK, type ErrorReply, type Reply } from '../reply.ts';
import { listItems } from '../value.ts';
import { allocatingCommand, readCommand, writeCommand } from './define-command.ts';

type Items = readonly string[];

export const listCommands: Readonly<Record<string, CommandHandler>> = {
  RPUSH: { arity: [2, Infinity], needsPersistence: true, grows: true, run: rpush },
  LPOP: {
    arity: [1, 2],
    needsPersistence: true,
    run: (args, keys) =>
      pop(args, keys, (items, count) => [items.slice(0, count), items.slice(count)]),
  },
  RPOP: {
    arity: [1, 2],
    needsPersistence: true,
    run: (args, keys) =>
      pop(args, keys, (items, count) => {
        const rest = Math.max(0, items.length - count);
        return [items.slice(rest).reverse(), items.slice(0, rest)];
      }),
  },
  LLEN: {
    arity: [1, 1],
    needsPersistence: false,
    run: ([key], keys) => withList(keys, key!, 0, ({ length }) => length),
  },
  LINDEX: { arity: [2, 2], needsPersistence: false, run: lindex },
  LRANGE: { arity: [3, 3], needsPersistence: false, run: lrange },
  LREM: { arity: [3, 3], needsPersistence: true, run: lrem },
  LPUSH: allocatingCommand(2, (args, keys) => push(args, keys, 'LEFT'), Infinity),
  LPUSHX: allocatingCommand(
    2,
    (args, keys) => withList(keys, args[0]!, 0, () => push(args, keys, 'LEFT')),
    Infinity,
  ),
  RPUSHX: allocatingCommand(
    2,
    (args, keys) => withList(keys, args[0]!, 0, () => push(args, keys, 'RIGHT')),
    Infinity,
  ),
  LTRIM: writeCommand(3, ([key, start, stop], keys) => {
    if (!isInteger(start!) || !isInteger(stop!)) return NOT_INTEGER;
    return withList(keys, key!, OK, (items) => {
      const rest = slice(items, Number(start), Number(stop));
      if (rest.length < items.length) storeItems(keys, key!, rest);
      return OK;
    });
  }),
  LSET: allocatingCommand(3, ([key, text, element], keys) =>
    withList(keys, key!, error('ERR no such key'), (items) => {
      const index = parseInteger(text!);
      if (index === null) return NOT_INTEGER;
      const i = Number(index) + (index < 0n ? items.length : 0);
      if (i < 0 || i >= items.length) return error('ERR index out of range');
      storeItems(keys, key!, items.with(i, element!));
      return OK;
    }),
  ),
  LINSERT: allocatingCommand(4, ([key, where, pivot, element], keys) => {
    const side = where!.toUpperCase();
    if (side !== 'BEFORE' && side !== 'AFTER') return SYNTAX;
    return withList(keys, key!, 0, (items) => {
      const i = items.indexOf(pivot!);
      if (i < 0) return -1;
      storeItems(keys, key!, items.toSpliced(i + (side === 'AFTER' ? 1 : 0), 0, element!));
      return items.length + 1;
    });
  }),
  LPOS: readCommand(2, lpos, Infinity),
  LMOVE: allocatingCommand(4, ([source, target, from, to], keys) => {
    const [out, into] = [parseSide(from!), parseSide(to!)];
    return out === null || into === null ? SYNTAX : move(keys, source!, target!, out, into);
  }),
  RPOPLPUSH: allocatingCommand(2, ([source, target], keys) =>
    move(keys, source!, target!, 'RIGHT', 'LEFT'),
  ),
  LMPOP: writeCommand(3, lmpop, Infinity),
};

function rpush([key, ...added]: readonly string[], keys: KeyAccess): Reply {
  const items = getItems(keys, key!);
  if (items === null) return WRONG_TYPE;
  keys.put(key!, { kind: 'list', items: [...items, ...added] });
  return items.length + added.length;
}

/** Returns one element if no count is given, and otherwise a list, which is empty for count 0. */
function pop(
  [key, text]: readonly string[],
  keys: KeyAccess,
  split: (items: Items, count: number) => readonly [taken: Items, rest: Items],
): Reply {
  const count = text === undefined ? 1n : parseInteger(text);
  if (count === null || count < 0n) return NOT_POSITIVE;
  return withList(keys, key!, NIL, (items) => {
    if (count === 0n) return [];
    const [taken, rest] = split(items, Number(count));
    storeItems(keys, key!, rest);
    return text === undefined ? taken[0]! : taken;
  });
}

/** As in Redis, a missing key returns nil before the index is validated. */
function lindex([key, text]: readonly string[], keys: KeyAccess): Reply {
  return withList(keys, key!, NIL, (items) =>
    isInteger(text!) ? (items.at(Number(text)) ?? NIL) : NOT_INTEGER,
  );
}

function lrange([key, start, stop]: readonly string[], keys: KeyAccess): Reply {
  if (!isInteger(start!) || !isInteger(stop!)) return NOT_INTEGER;
  return withList(keys, key!, [], (items) => slice(items, Number(start), Number(stop)));
}

/** Removes the first `count` matches: the last ones if `count` is negative, and all if it is 0. */
function lrem([key, count, element]: readonly string[], keys: KeyAccess): Reply {
  if (!isInteger(count!)) return NOT_INTEGER;
  const limit = Number(count);
  return withList(keys, key!, 0, (items) => {
    const found = items.flatMap((item, i) => (item === element ? [i] : []));
    const chosen = limit === 0 ? found : limit > 0 ? found.slice(0, limit) : found.slice(limit);
    if (chosen.length > 0)
      storeItems(
        keys,
        key!,
        items.filter((_, i) => !chosen.includes(i)),
      );
    return chosen.length;
  });
}

/** Returns items `start` to `stop`, inclusive. Negative indexes count from the end. */
export function slice<T>(items: readonly T[], start: number, stop: number): readonly T[] {
  const from = start < 0 ? Math.max(0, items.length + start) : start;
  const to = stop < 0 ? items.length + stop : stop;
  return items.slice(from, Math.max(from, to + 1));
}

function storeItems(keys: KeyAccess, key: string, items: Items): void {
  keys.put(key, items.length === 0 ? null : { kind: 'list', items });
}

function withList(
  keys: KeyAccess,
  key: string,
  missing: Reply,
  then: (items: Items) => Reply,
): Reply {
  const items = getItems(keys, key);
  if (items === null) return WRONG_TYPE;
  return items.length === 0 ? missing : then(items);
}

/** Returns an empty list for a missing key, and null for a key of another type. */
function getItems(keys: KeyAccess, key: string): Items | null {
  const value = keys.get(key);
  return value === undefined ? [] : listItems(value);
}

type Side = 'LEFT' | 'RIGHT';

function parseSide(token: string): Side | null {
  const side = token.toUpperCase();
  return side === 'LEFT' || side === 'RIGHT' ? side : null;
}

function push([key, ...added]: readonly string[], keys: KeyAccess, side: Side): Reply {
  const items = getItems(keys, key!);
  if (items === null) return WRONG_TYPE;
  storeItems(
    keys,
    key!,
    side === 'LEFT' ? [...added.toReversed(), ...items] : [...items, ...added],
  );
  return items.length + added.length;
}

function move(keys: KeyAccess, source: string, target: string, out: Side, into: Side): Reply {
  return withList(keys, source, NIL, (items) => {
    if (getItems(keys, target) === null) return WRONG_TYPE;
    const item = items.at(out === 'LEFT' ? 0 : -1)!;
    const rest = out === 'LEFT' ? items.slice(1) : items.slice(0, -1);
    // A rotated list is never empty, so it keeps its expiry.
    if (source === target)
      storeItems(keys, source, into === 'LEFT' ? [item, ...rest] : [...rest, item]);
    else {
      storeItems(keys, source, rest);
      push([target, item], keys, into);
    }
    return item;
  });
}

function lpos([key, element, ...options]: readonly string[], keys: KeyAccess): Reply {
  const parsed = new Map<string, bigint>();
  for (let i = 0; i < options.length; i += 2) {
    const name = options[i]!.toUpperCase();
    if (!['RANK', 'COUNT', 'MAXLEN'].includes(name) || options[i + 1] === undefined) return SYNTAX;
    const value = parseInteger(options[i + 1]!);
    if (name !== 'RANK' && (value === null || value < 0n))
      return error(`ERR ${name} can't be negative`);
    if (value === null) return NOT_INTEGER;
    parsed.set(name, value);
  }
  const rank = Number(parsed.get('RANK') ?? 1);
  if (rank === 0)
    return error(
      "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list",
    );
  const count = parsed.get('COUNT');
  const limit = Number(parsed.get('MAXLEN') ?? 0) || Infinity;
  return withList(keys, key!, count === undefined ? NIL : [], (items) => {
    const positions = items.flatMap((item, i) => (item === element ? [i] : []));
    const near =
      rank > 0
        ? positions.filter((i) => i < limit)
        : positions.toReversed().filter((i) => items.length - i <= limit);
    const found = near.slice(Math.abs(rank) - 1);
    if (count === undefined) return found[0] ?? NIL;
    return count === 0n ? found : found.slice(0, Number(count));
  });
}

/** `LMPOP numkeys key... LEFT|RIGHT [COUNT n]` pops from the first non-empty key. */
function lmpop([text, ...tokens]: readonly string[], keys: KeyAccess): Reply {
  const request = parseMultiPop(text!, tokens);
  if ('error' in request) return request;
  const side = parseSide(request.side);
  if (side === null) return SYNTAX;
  for (const name of request.names) {
    const items = getItems(keys, name);
    if (items === null) return WRONG_TYPE;
    if (items.length === 0) continue;
    const count = Math.min(request.count, items.length);
    const rest = side === 'LEFT' ? items.slice(count) : items.slice(0, items.length - count);
    storeItems(keys, name, rest);
    return [name, side === 'LEFT' ? items.slice(0, count) : items.slice(-count).toReversed()];
  }
  return NIL;
}

interface MultiPopRequest {
  readonly names: readonly string[];
  readonly side: string;
  readonly count: number;
}

/** Parses the arguments of LMPOP and ZMPOP. */
export function parseMultiPop(
  text: string,
  tokens: readonly string[],
): MultiPopRequest | ErrorReply {
  const numkeys = parseInteger(text);
  if (numkeys === null || numkeys < 1n) return error('ERR numkeys should be greater than 0');
  const rest = tokens.slice(Number(numkeys));
  const [side, option, limit = '1', ...more] = rest;
  if (side === undefined || more.length > 0) return SYNTAX;
  if (option !== undefined && (option.toUpperCase() !== 'COUNT' || rest.length < 3)) return SYNTAX;
  const count = parseInteger(limit);
  if (count === null || count < 1n) return error('ERR count should be greater than 0');
  return { names: tokens.slice(0, Number(numkeys)), side, count: Number(count) };
}
