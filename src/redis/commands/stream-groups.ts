import { NOT_INTEGER, SYNTAX, WRONG_TYPE, notModelled, wrongArity } from '../errors.ts';
import { integerOf } from '../integers.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { NIL, OK, error } from '../reply.ts';
import type { ErrorReply, Reply } from '../reply.ts';
import {
  FIRST,
  INVALID_ID,
  LAST,
  between,
  boundOf,
  compareIds,
  countOf,
  entryReply,
  idOf,
  idText,
  placeOf,
} from './stream-ids.ts';
import { lagOf } from './stream-lag.ts';
import { EMPTY_STREAM, streamOf } from './streams.ts';
import type { PendingEntry, StreamGroup, StreamId, StreamValue } from '../value.ts';
import { reads, writes } from './verb.ts';

/** Consumer group commands, which track and transfer the ownership of pending entries. */
export const streamGroupVerbs: Readonly<Record<string, Verb>> = {
  XGROUP: writes(1, xgroup, Infinity),
  XACK: writes(3, xack, Infinity),
  XPENDING: reads(2, xpending, Infinity),
  XCLAIM: writes(5, xclaim, Infinity),
  XAUTOCLAIM: writes(5, xautoclaim, Infinity),
  XINFO: reads(1, xinfo, Infinity),
};

export function groupOf(stream: StreamValue | undefined, name: string): StreamGroup | undefined {
  return stream?.groups.find((group) => group.name === name);
}

/** Returns a copy of the stream in which `group` replaces the group of the same name. */
export function withGroup(stream: StreamValue, group: StreamGroup): StreamValue {
  return { ...stream, groups: byName([...without(stream.groups, group.name), group]) };
}

/** Returns a copy of the group with the consumer's last-seen time updated, adding it if needed. */
export function seenBy(group: StreamGroup, name: string, nowMs: number): StreamGroup {
  const consumers = byName([...without(group.consumers, name), { name, seenMs: nowMs }]);
  return { ...group, consumers };
}

function without<T extends { readonly name: string }>(items: readonly T[], name: string): T[] {
  return items.filter((item) => item.name !== name);
}

function byName<T extends { readonly name: string }>(items: readonly T[]): readonly T[] {
  return items.toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

function noGroup(key: string, name: string): ErrorReply {
  return error(`NOGROUP No such key '${key}' or consumer group '${name}'`);
}

function xgroup([sub, key, name, ...args]: readonly string[], keys: KeyAccess): Reply {
  const word = sub!.toUpperCase();
  const least = { CREATE: 1, SETID: 1, DESTROY: 0, CREATECONSUMER: 1, DELCONSUMER: 1 }[word];
  if (least === undefined)
    return word === 'HELP'
      ? notModelled('XGROUP HELP')
      : error(`ERR unknown subcommand '${sub!.slice(0, 128)}'. Try XGROUP HELP.`);
  if (key === undefined || name === undefined || args.length < least)
    return wrongArity(`xgroup|${word.toLowerCase()}`);
  const stream = streamOf(keys, key);
  if (stream === null) return WRONG_TYPE;
  if (word === 'CREATE') return createGroup(keys, key, name, args, stream);
  if (stream === undefined)
    return error(
      'ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically.',
    );
  const group = groupOf(stream, name);
  if (word === 'DESTROY') {
    if (group === undefined) return 0;
    keys.put(key, { ...stream, groups: without(stream.groups, name) });
    return 1;
  }
  if (group === undefined)
    return error(`NOGROUP No such consumer group '${name}' for key name '${key}'`);
  const [given] = args;
  if (word === 'SETID') {
    const last = given === '$' ? stream.last : idOf(given!);
    if (last === null) return INVALID_ID;
    keys.put(key, withGroup(stream, { ...group, last, read: null }));
    return OK;
  }
  const isKnown = group.consumers.some((consumer) => consumer.name === given);
  if (word === 'CREATECONSUMER') {
    if (!isKnown) keys.put(key, withGroup(stream, seenBy(group, given!, keys.nowMs)));
    return isKnown ? 0 : 1;
  }
  const pending = group.pending.filter(({ consumer }) => consumer !== given);
  if (isKnown)
    keys.put(
      key,
      withGroup(stream, { ...group, pending, consumers: without(group.consumers, given!) }),
    );
  return group.pending.length - pending.length;
}

function createGroup(
  keys: KeyAccess,
  key: string,
  name: string,
  [idWord, ...options]: readonly string[],
  stream: StreamValue | undefined,
): Reply {
  let makes = false;
  let read: number | null = null;
  for (let at = 0; at < options.length; at += 1) {
    const option = options[at]!.toUpperCase();
    if (option === 'MKSTREAM') makes = true;
    else if (option === 'ENTRIESREAD' && options[at + 1] !== undefined) {
      const count = integerOf(options[at + 1]!);
      if (count === null) return NOT_INTEGER;
      read = count < 0n ? null : Number(count);
      at += 1;
    } else return SYNTAX;
  }
  if (stream === undefined && !makes)
    return error(
      'ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically.',
    );
  const there = stream ?? EMPTY_STREAM;
  const last = idWord === '$' ? there.last : idOf(idWord!);
  if (last === null) return INVALID_ID;
  if (groupOf(there, name) !== undefined)
    return error('BUSYGROUP Consumer Group name already exists');
  keys.put(key, withGroup(there, { name, last, read, consumers: [], pending: [] }));
  return OK;
}

function xack([key, name, ...words]: readonly string[], keys: KeyAccess): Reply {
  const ids = words.map((word) => idOf(word));
  const stream = streamOf(keys, key!);
  if (stream === null) return WRONG_TYPE;
  const group = groupOf(stream, name!);
  if (stream === undefined || group === undefined) return 0;
  if (ids.includes(null)) return INVALID_ID;
  const done = new Set(ids.map((id) => idText(id!)));
  const pending = group.pending.filter(({ id }) => !done.has(idText(id)));
  if (pending.length < group.pending.length)
    keys.put(key!, withGroup(stream, { ...group, pending }));
  return group.pending.length - pending.length;
}

function xpending([key, name, ...words]: readonly string[], keys: KeyAccess): Reply {
  const hasIdle = words[0]?.toUpperCase() === 'IDLE';
  const idleMs = hasIdle ? integerOf(words[1] ?? '') : 0n;
  const [from, to, text, consumer, ...more] = hasIdle ? words.slice(2) : words;
  if (idleMs === null) return NOT_INTEGER;
  if (
    more.length > 0 ||
    (from !== undefined && text === undefined) ||
    (hasIdle && from === undefined)
  )
    return SYNTAX;
  const [first, last] = [boundOf(from ?? '-', 'from'), boundOf(to ?? '+', 'to')];
  const count = countOf(text ?? '0');
  if (count === null) return NOT_INTEGER;
  if (first === null || last === null) return INVALID_ID;
  const stream = streamOf(keys, key!);
  if (stream === null) return WRONG_TYPE;
  const group = groupOf(stream, name!);
  if (group === undefined) return noGroup(key!, name!);
  if (from === undefined) return summary(group);
  return between(group.pending, first, last)
    .filter((entry) => consumer === undefined || entry.consumer === consumer)
    .filter(({ deliveredMs }) => keys.nowMs - deliveredMs >= Number(idleMs))
    .slice(0, count)
    .map((entry) => [
      idText(entry.id),
      entry.consumer,
      Math.max(0, keys.nowMs - entry.deliveredMs),
      entry.deliveries,
    ]);
}

function summary({ pending, consumers }: StreamGroup): Reply {
  if (pending.length === 0) return [0, NIL, NIL, NIL];
  const counts = consumers
    .map(({ name }) => [name, pending.filter(({ consumer }) => consumer === name).length] as const)
    .filter(([, count]) => count > 0);
  return [
    pending.length,
    idText(pending[0]!.id),
    idText(pending.at(-1)!.id),
    counts.map(([name, count]) => [name, String(count)]),
  ];
}

interface ClaimOptions {
  readonly deliveredMs: number;
  readonly deliveries: number | null;
  readonly isForced: boolean;
  readonly justIds: boolean;
  readonly last: StreamId;
}

function xclaim([key, name, consumer, idle, ...words]: readonly string[], keys: KeyAccess): Reply {
  const stream = streamOf(keys, key!);
  if (stream === null) return WRONG_TYPE;
  const group = groupOf(stream, name!);
  if (stream === undefined || group === undefined) return noGroup(key!, name!);
  const idleMs = integerOf(idle!);
  if (idleMs === null) return error('ERR Invalid min-idle-time argument for XCLAIM');
  const firstOption = words.findIndex((word) => idOf(word) === null);
  const ids = (firstOption < 0 ? words : words.slice(0, firstOption)).map((word) => idOf(word)!);
  const options = claimOptions(firstOption < 0 ? [] : words.slice(firstOption), keys.nowMs);
  if ('error' in options) return options;
  if (ids.length === 0) return INVALID_ID;
  return claim(keys, key!, stream, group, consumer!, ids, Number(idleMs), options).claimed;
}

function claimOptions(words: readonly string[], nowMs: number): ClaimOptions | ErrorReply {
  let options: ClaimOptions = {
    deliveredMs: nowMs,
    deliveries: null,
    isForced: false,
    justIds: false,
    last: FIRST,
  };
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!.toUpperCase();
    if (word === 'FORCE') options = { ...options, isForced: true };
    else if (word === 'JUSTID') options = { ...options, justIds: true };
    else {
      at += 1;
      const value = words[at];
      if (value === undefined || !['IDLE', 'TIME', 'RETRYCOUNT', 'LASTID'].includes(word))
        return error(`ERR Unrecognized XCLAIM option '${words[at - 1]!}'`);
      const last = word === 'LASTID' ? idOf(value) : FIRST;
      if (last === null) return INVALID_ID;
      const number = word === 'LASTID' ? 0n : integerOf(value);
      if (number === null) return error(`ERR Invalid ${word} option argument for XCLAIM`);
      if (word === 'LASTID') options = { ...options, last };
      else if (word === 'RETRYCOUNT') options = { ...options, deliveries: Number(number) };
      else {
        const deliveredMs = word === 'IDLE' ? nowMs - Number(number) : Number(number);
        options = { ...options, deliveredMs: Math.min(nowMs, Math.max(0, deliveredMs)) };
      }
    }
  }
  return options;
}

/**
 * Transfers entries to another consumer. Deleted entries are dropped from the pending list and
 * returned in `deleted`.
 */
function claim(
  keys: KeyAccess,
  key: string,
  stream: StreamValue,
  group: StreamGroup,
  consumer: string,
  ids: readonly StreamId[],
  idleMs: number,
  options: ClaimOptions,
): { readonly claimed: Reply[]; readonly deleted: string[] } {
  const claimed: Reply[] = [];
  const deleted: string[] = [];
  let pending: readonly PendingEntry[] = group.pending;
  for (const id of ids) {
    const at = placeOf(pending, id);
    const known = pending[at];
    const isPending = known !== undefined && compareIds(known.id, id) === 0;
    const [entry] = between(stream.entries, id, id);
    if (entry === undefined) {
      if (isPending) {
        pending = pending.toSpliced(at, 1);
        deleted.push(idText(id));
      }
      continue;
    }
    if (!isPending && !options.isForced) continue;
    if (isPending && keys.nowMs - known.deliveredMs < idleMs) continue;
    const before = isPending ? known.deliveries : 0;
    const next: PendingEntry = {
      id,
      consumer,
      deliveredMs: options.deliveredMs,
      deliveries: options.deliveries ?? (options.justIds ? before : before + 1),
    };
    pending = pending.toSpliced(at, isPending ? 1 : 0, next);
    claimed.push(options.justIds ? idText(id) : entryReply(entry));
  }
  const last = compareIds(options.last, group.last) > 0 ? options.last : group.last;
  const next = { ...group, pending, last };
  // A consumer is created only if it claims at least one entry.
  const seen = claimed.length > 0 ? seenBy(next, consumer, keys.nowMs) : next;
  keys.put(key, withGroup(stream, seen));
  return { claimed, deleted };
}

function xautoclaim(
  [key, name, consumer, idle, start, ...words]: readonly string[],
  keys: KeyAccess,
): Reply {
  const idleMs = integerOf(idle!);
  if (idleMs === null) return error('ERR Invalid min-idle-time argument for XAUTOCLAIM');
  const from = boundOf(start!, 'from');
  if (from === null) return INVALID_ID;
  let count = 100;
  let justIds = false;
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!.toUpperCase();
    if (word === 'JUSTID') justIds = true;
    else if (word === 'COUNT' && words[at + 1] !== undefined) {
      at += 1;
      const most = integerOf(words[at]!);
      if (most === null) return NOT_INTEGER;
      if (most < 1n) return error('ERR COUNT must be > 0');
      count = Number(most);
    } else return SYNTAX;
  }
  const stream = streamOf(keys, key!);
  if (stream === null) return WRONG_TYPE;
  const group = groupOf(stream, name!);
  if (stream === undefined || group === undefined) return noGroup(key!, name!);
  const ahead = between(group.pending, from, LAST);
  // Redis examines at most 10 pending entries per requested entry.
  const looked = ahead.slice(0, count * 10);
  const ids: StreamId[] = [];
  let next: StreamId = looked.length < ahead.length ? ahead[looked.length]!.id : FIRST;
  for (const [at, entry] of looked.entries()) {
    if (ids.length === count) {
      next = looked[at]!.id;
      break;
    }
    const isThere = between(stream.entries, entry.id, entry.id).length > 0;
    if (!isThere || keys.nowMs - entry.deliveredMs >= Number(idleMs)) ids.push(entry.id);
  }
  const options = claimOptions(justIds ? ['JUSTID'] : [], keys.nowMs) as ClaimOptions;
  const { claimed, deleted } = claim(
    ...([keys, key!, stream, group, consumer!, ids, Number(idleMs), options] as const),
  );
  return [idText(next), claimed, deleted];
}

function xinfo([sub, key, name]: readonly string[], keys: KeyAccess): Reply {
  const word = sub!.toUpperCase();
  if (!['STREAM', 'GROUPS', 'CONSUMERS'].includes(word))
    return word === 'HELP'
      ? notModelled('XINFO HELP')
      : error(`ERR unknown subcommand '${sub!.slice(0, 128)}'. Try XINFO HELP.`);
  if (key === undefined || (word === 'CONSUMERS' && name === undefined))
    return wrongArity(`xinfo|${word.toLowerCase()}`);
  const stream = streamOf(keys, key);
  if (stream === null) return WRONG_TYPE;
  if (stream === undefined) return error('ERR no such key');
  if (word === 'GROUPS') return stream.groups.map((group) => groupInfo(stream, group));
  if (word === 'STREAM')
    return name === undefined ? streamInfo(stream) : notModelled('XINFO STREAM FULL');
  const group = groupOf(stream, name!);
  if (group === undefined)
    return error(`NOGROUP No such consumer group '${name!}' for key name '${key}'`);
  return group.consumers.map((consumer) => [
    'name',
    consumer.name,
    'pending',
    group.pending.filter((entry) => entry.consumer === consumer.name).length,
    'idle',
    keys.nowMs - consumer.seenMs,
  ]);
}

function groupInfo(stream: StreamValue, group: StreamGroup): Reply {
  const { name, consumers, pending, last, read } = group;
  return [
    'name',
    name,
    'consumers',
    consumers.length,
    'pending',
    pending.length,
    'last-delivered-id',
    idText(last),
    'entries-read',
    read,
    'lag',
    lagOf(stream, group),
  ];
}

function streamInfo({ entries, last, deleted, added, groups }: StreamValue): Reply {
  const [first, top] = [entries[0], entries.at(-1)];
  return [
    'length',
    entries.length,
    'radix-tree-keys',
    Math.ceil(entries.length / 100),
    'radix-tree-nodes',
    Math.ceil(entries.length / 100) + 1,
    'last-generated-id',
    idText(last),
    'max-deleted-entry-id',
    idText(deleted),
    'entries-added',
    added,
    'recorded-first-entry-id',
    idText(first?.id ?? FIRST),
    'groups',
    groups.length,
    'first-entry',
    first === undefined ? NIL : entryReply(first),
    'last-entry',
    top === undefined ? NIL : entryReply(top),
  ];
}
