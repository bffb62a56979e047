import { NOT_INTEGER, SYNTAX, WRONG_TYPE, wrongArity } from '../errors.ts';
import { parseInteger } from '../integers.ts';
import type { KeyAccess, CommandHandler } from '../key-access.ts';
import { NIL, OK, error } from '../reply.ts';
import type { ErrorReply, Reply } from '../reply.ts';
import {
  FIRST,
  INVALID_ID,
  between,
  parseIdBound,
  compareIds,
  parseCount,
  entryReply,
  parseStreamId,
  formatStreamId,
} from './stream-ids.ts';
import type { StreamEntry, StreamId, StreamValue } from '../value.ts';
import { allocatingCommand, readCommand, writeCommand } from './define-command.ts';

/** Redis stores this many entries per radix tree node, and `~` trims only whole nodes. */
const NODE_ENTRIES = 100;

export const EMPTY_STREAM: StreamValue = {
  kind: 'stream',
  entries: [],
  last: FIRST,
  added: 0,
  deleted: FIRST,
  groups: [],
};

/** Stream commands other than the consumer group commands. */
export const streamCommands: Readonly<Record<string, CommandHandler>> = {
  XADD: allocatingCommand(4, xadd, Infinity),
  XLEN: readCommand(1, ([key], keys) => withStream(keys, key!, 0, ({ entries }) => entries.length)),
  XRANGE: readCommand(
    3,
    ([key, from, to, ...rest], keys) => xrange(keys, key!, from!, to!, rest),
    Infinity,
  ),
  XREVRANGE: readCommand(
    3,
    ([key, to, from, ...rest], keys) => xrange(keys, key!, from!, to!, rest, true),
    Infinity,
  ),
  XDEL: writeCommand(2, xdel, Infinity),
  XTRIM: writeCommand(
    3,
    ([key, ...words], keys) => {
      const trimming = parseTrimClause(words);
      if ('error' in trimming) return trimming;
      if (trimming.rest.length > 0 || trimming.trim === null) return SYNTAX;
      return withStream(keys, key!, 0, (stream) => {
        const trimmed = trimming.trim!(stream);
        if (trimmed !== stream) keys.put(key!, trimmed);
        return stream.entries.length - trimmed.entries.length;
      });
    },
    Infinity,
  ),
  XSETID: writeCommand(2, ([key, text], keys) => {
    const id = parseStreamId(text!);
    if (id === null) return INVALID_ID;
    return withStream(keys, key!, error('ERR no such key'), (stream) => {
      const top = stream.entries.at(-1)?.id ?? FIRST;
      if (compareIds(id, top) < 0)
        return error('ERR The ID specified in XSETID is smaller than the target stream top item');
      keys.put(key!, { ...stream, last: id });
      return OK;
    });
  }),
};

function xadd([key, ...words]: readonly string[], keys: KeyAccess): Reply {
  const createsStream = words[0]!.toUpperCase() !== 'NOMKSTREAM';
  const trimming = parseTrimClause(createsStream ? words : words.slice(1));
  if ('error' in trimming) return trimming;
  const [idArg, ...fields] = trimming.rest;
  if (idArg === undefined) return wrongArity('xadd');
  const requestedId = idArg === '*' ? null : parseStreamId(idArg.replace(/-\*$/, ''));
  if (requestedId === null && idArg !== '*') return INVALID_ID;
  if (fields.length === 0 || fields.length % 2 !== 0) return wrongArity('xadd');
  if (requestedId !== null && !idArg.endsWith('-*') && compareIds(requestedId, FIRST) === 0)
    return error('ERR The ID specified in XADD must be greater than 0-0');
  const stream = getStream(keys, key!);
  if (stream === null) return WRONG_TYPE;
  if (stream === undefined && !createsStream) return NIL;
  const before = stream ?? EMPTY_STREAM;
  const id = idArg.endsWith('*')
    ? nextId(before.last, requestedId?.[0] ?? null, keys.nowMs)
    : requestedId!;
  if (compareIds(id, before.last) <= 0)
    return error(
      'ERR The ID specified in XADD is equal or smaller than the target stream top item',
    );
  const next: StreamValue = {
    ...before,
    entries: [...before.entries, { id, words: fields }],
    last: id,
    added: before.added + 1,
  };
  keys.put(key!, trimming.trim?.(next) ?? next);
  return formatStreamId(id);
}

/** `ms` is the timestamp of an ID of the form `<ms>-*`, or null for `*`. */
function nextId(last: StreamId, ms: number | null, nowMs: number): StreamId {
  if (ms !== null) return ms === last[0] ? [ms, last[1] + 1] : [ms, 0];
  return nowMs > last[0] ? [nowMs, 0] : [last[0], last[1] + 1];
}

interface TrimClause {
  readonly trim: ((stream: StreamValue) => StreamValue) | null;
  readonly rest: readonly string[];
}

/** Parses the optional clause `MAXLEN|MINID [=|~] threshold [LIMIT count]`. */
function parseTrimClause(words: readonly string[]): TrimClause | ErrorReply {
  const kind = words[0]?.toUpperCase();
  if (kind !== 'MAXLEN' && kind !== 'MINID') return { trim: null, rest: words };
  const isMarked = words[1] === '~' || words[1] === '=';
  const isApproximate = words[1] === '~';
  const [threshold, ...remaining] = words.slice(isMarked ? 2 : 1);
  let rest: readonly string[] = remaining;
  if (threshold === undefined) return SYNTAX;
  let maxCount = isApproximate ? 100 * NODE_ENTRIES : Infinity;
  if (rest[0]?.toUpperCase() === 'LIMIT') {
    const limit = parseInteger(rest[1] ?? '');
    if (limit === null) return NOT_INTEGER;
    if (!isApproximate)
      return error('ERR syntax error, LIMIT cannot be used without the special ~ option');
    maxCount = limit === 0n ? Infinity : Number(limit);
    rest = rest.slice(2);
  }
  const length = parseInteger(threshold);
  const minId = parseStreamId(threshold);
  if (kind === 'MAXLEN' && length === null) return NOT_INTEGER;
  if (kind === 'MAXLEN' && length! < 0n) return error('ERR The MAXLEN argument must be >= 0.');
  if (kind === 'MINID' && minId === null) return INVALID_ID;
  /** Counts the entries to remove when they are removed in blocks of `size`. */
  const countToTrim = (entries: readonly StreamEntry[], size: number): number => {
    let count = 0;
    while (count < entries.length) {
      const node = Math.min(size, entries.length - count);
      const stays =
        kind === 'MAXLEN'
          ? entries.length - count - node < Number(length)
          : compareIds(entries[count + node - 1]!.id, minId!) >= 0;
      if (stays || count + node > maxCount) break;
      count += node;
    }
    return count;
  };
  const trim = (stream: StreamValue): StreamValue => {
    const count = countToTrim(stream.entries, isApproximate ? NODE_ENTRIES : 1);
    return count === 0 ? stream : { ...stream, entries: stream.entries.slice(count) };
  };
  return { trim, rest };
}

function xrange(
  keys: KeyAccess,
  key: string,
  fromArg: string,
  toArg: string,
  [option, count, ...more]: readonly string[],
  isReversed = false,
): Reply {
  const [from, to] = [parseIdBound(fromArg, 'from'), parseIdBound(toArg, 'to')];
  if (from === null || to === null) return INVALID_ID;
  if (
    option !== undefined &&
    (option.toUpperCase() !== 'COUNT' || count === undefined || more.length > 0)
  )
    return SYNTAX;
  const maxCount = count === undefined ? Infinity : parseCount(count);
  if (maxCount === null) return NOT_INTEGER;
  return withStream(keys, key, [], ({ entries }) => {
    if (maxCount === 0) return NIL;
    const found = between(entries, from, to);
    return (isReversed ? found.toReversed() : found).slice(0, maxCount).map(entryReply);
  });
}

function xdel([key, ...words]: readonly string[], keys: KeyAccess): Reply {
  return withStream(keys, key!, 0, (stream) => {
    const ids = words.map((word) => parseStreamId(word));
    if (ids.includes(null)) return INVALID_ID;
    const texts = new Set(ids.map((id) => formatStreamId(id!)));
    const gone: StreamEntry[] = [];
    const entries = stream.entries.filter((entry) => {
      const stays = !texts.has(formatStreamId(entry.id));
      if (!stays) gone.push(entry);
      return stays;
    });
    if (gone.length === 0) return 0;
    const latest = gone.at(-1)!.id;
    const deleted = compareIds(latest, stream.deleted) > 0 ? latest : stream.deleted;
    keys.put(key!, { ...stream, entries, deleted });
    return gone.length;
  });
}

function withStream(
  keys: KeyAccess,
  key: string,
  missing: Reply,
  then: (stream: StreamValue) => Reply,
): Reply {
  const stream = getStream(keys, key);
  if (stream === null) return WRONG_TYPE;
  return stream === undefined ? missing : then(stream);
}

/** Returns undefined for a missing key, and null for a key of another type. */
export function getStream(keys: KeyAccess, key: string): StreamValue | undefined | null {
  const value = keys.get(key);
  if (value === undefined) return undefined;
  return typeof value === 'object' && value.kind === 'stream' ? value : null;
}
