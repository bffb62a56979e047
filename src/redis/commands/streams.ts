import { NOT_INTEGER, SYNTAX, WRONG_TYPE, wrongArity } from '../errors.ts';
import { integerOf } from '../integers.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { NIL, OK, error } from '../reply.ts';
import type { ErrorReply, Reply } from '../reply.ts';
import {
  FIRST,
  INVALID_ID,
  between,
  boundOf,
  compareIds,
  countOf,
  entryReply,
  idOf,
  idText,
} from './stream-ids.ts';
import type { StreamEntry, StreamId, StreamValue } from '../value.ts';
import { grows, reads, writes } from './verb.ts';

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
export const streamVerbs: Readonly<Record<string, Verb>> = {
  XADD: grows(4, xadd, Infinity),
  XLEN: reads(1, ([key], keys) => onStream(keys, key!, 0, ({ entries }) => entries.length)),
  XRANGE: reads(
    3,
    ([key, from, to, ...rest], keys) => xrange(keys, key!, from!, to!, rest),
    Infinity,
  ),
  XREVRANGE: reads(
    3,
    ([key, to, from, ...rest], keys) => xrange(keys, key!, from!, to!, rest, true),
    Infinity,
  ),
  XDEL: writes(2, xdel, Infinity),
  XTRIM: writes(
    3,
    ([key, ...words], keys) => {
      const trimming = trimmingOf(words);
      if ('error' in trimming) return trimming;
      if (trimming.rest.length > 0 || trimming.trim === null) return SYNTAX;
      return onStream(keys, key!, 0, (stream) => {
        const trimmed = trimming.trim!(stream);
        if (trimmed !== stream) keys.put(key!, trimmed);
        return stream.entries.length - trimmed.entries.length;
      });
    },
    Infinity,
  ),
  XSETID: writes(2, ([key, text], keys) => {
    const id = idOf(text!);
    if (id === null) return INVALID_ID;
    return onStream(keys, key!, error('ERR no such key'), (stream) => {
      const top = stream.entries.at(-1)?.id ?? FIRST;
      if (compareIds(id, top) < 0)
        return error('ERR The ID specified in XSETID is smaller than the target stream top item');
      keys.put(key!, { ...stream, last: id });
      return OK;
    });
  }),
};

function xadd([key, ...words]: readonly string[], keys: KeyAccess): Reply {
  const makes = words[0]!.toUpperCase() !== 'NOMKSTREAM';
  const trimming = trimmingOf(makes ? words : words.slice(1));
  if ('error' in trimming) return trimming;
  const [idWord, ...fields] = trimming.rest;
  if (idWord === undefined) return wrongArity('xadd');
  const asked = idWord === '*' ? null : idOf(idWord.replace(/-\*$/, ''));
  if (asked === null && idWord !== '*') return INVALID_ID;
  if (fields.length === 0 || fields.length % 2 !== 0) return wrongArity('xadd');
  if (asked !== null && !idWord.endsWith('-*') && compareIds(asked, FIRST) === 0)
    return error('ERR The ID specified in XADD must be greater than 0-0');
  const stream = streamOf(keys, key!);
  if (stream === null) return WRONG_TYPE;
  if (stream === undefined && !makes) return NIL;
  const before = stream ?? EMPTY_STREAM;
  const id = idWord.endsWith('*') ? nextId(before.last, asked?.[0] ?? null, keys.nowMs) : asked!;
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
  return idText(id);
}

/** `ms` is the timestamp of an ID of the form `<ms>-*`, or null for `*`. */
function nextId(last: StreamId, ms: number | null, nowMs: number): StreamId {
  if (ms !== null) return ms === last[0] ? [ms, last[1] + 1] : [ms, 0];
  return nowMs > last[0] ? [nowMs, 0] : [last[0], last[1] + 1];
}

interface Trimming {
  readonly trim: ((stream: StreamValue) => StreamValue) | null;
  readonly rest: readonly string[];
}

/** Parses the optional clause `MAXLEN|MINID [=|~] threshold [LIMIT count]`. */
function trimmingOf(words: readonly string[]): Trimming | ErrorReply {
  const kind = words[0]?.toUpperCase();
  if (kind !== 'MAXLEN' && kind !== 'MINID') return { trim: null, rest: words };
  const isMarked = words[1] === '~' || words[1] === '=';
  const isRough = words[1] === '~';
  const [threshold, ...given] = words.slice(isMarked ? 2 : 1);
  let rest: readonly string[] = given;
  if (threshold === undefined) return SYNTAX;
  let most = isRough ? 100 * NODE_ENTRIES : Infinity;
  if (rest[0]?.toUpperCase() === 'LIMIT') {
    const limit = integerOf(rest[1] ?? '');
    if (limit === null) return NOT_INTEGER;
    if (!isRough)
      return error('ERR syntax error, LIMIT cannot be used without the special ~ option');
    most = limit === 0n ? Infinity : Number(limit);
    rest = rest.slice(2);
  }
  const length = integerOf(threshold);
  const least = idOf(threshold);
  if (kind === 'MAXLEN' && length === null) return NOT_INTEGER;
  if (kind === 'MAXLEN' && length! < 0n) return error('ERR The MAXLEN argument must be >= 0.');
  if (kind === 'MINID' && least === null) return INVALID_ID;
  /** Counts the entries to remove when they are removed in blocks of `size`. */
  const goes = (entries: readonly StreamEntry[], size: number): number => {
    let count = 0;
    while (count < entries.length) {
      const node = Math.min(size, entries.length - count);
      const stays =
        kind === 'MAXLEN'
          ? entries.length - count - node < Number(length)
          : compareIds(entries[count + node - 1]!.id, least!) >= 0;
      if (stays || count + node > most) break;
      count += node;
    }
    return count;
  };
  const trim = (stream: StreamValue): StreamValue => {
    const count = goes(stream.entries, isRough ? NODE_ENTRIES : 1);
    return count === 0 ? stream : { ...stream, entries: stream.entries.slice(count) };
  };
  return { trim, rest };
}

function xrange(
  keys: KeyAccess,
  key: string,
  fromWord: string,
  toWord: string,
  [option, count, ...more]: readonly string[],
  isReversed = false,
): Reply {
  const [from, to] = [boundOf(fromWord, 'from'), boundOf(toWord, 'to')];
  if (from === null || to === null) return INVALID_ID;
  if (
    option !== undefined &&
    (option.toUpperCase() !== 'COUNT' || count === undefined || more.length > 0)
  )
    return SYNTAX;
  const most = count === undefined ? Infinity : countOf(count);
  if (most === null) return NOT_INTEGER;
  return onStream(keys, key, [], ({ entries }) => {
    if (most === 0) return NIL;
    const found = between(entries, from, to);
    return (isReversed ? found.toReversed() : found).slice(0, most).map(entryReply);
  });
}

function xdel([key, ...words]: readonly string[], keys: KeyAccess): Reply {
  return onStream(keys, key!, 0, (stream) => {
    const ids = words.map((word) => idOf(word));
    if (ids.includes(null)) return INVALID_ID;
    const texts = new Set(ids.map((id) => idText(id!)));
    const gone: StreamEntry[] = [];
    const entries = stream.entries.filter((entry) => {
      const stays = !texts.has(idText(entry.id));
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

function onStream(
  keys: KeyAccess,
  key: string,
  missing: Reply,
  then: (stream: StreamValue) => Reply,
): Reply {
  const stream = streamOf(keys, key);
  if (stream === null) return WRONG_TYPE;
  return stream === undefined ? missing : then(stream);
}

/** Returns undefined for a missing key, and null for a key of another type. */
export function streamOf(keys: KeyAccess, key: string): StreamValue | undefined | null {
  const value = keys.get(key);
  if (value === undefined) return undefined;
  return typeof value === 'object' && value.kind === 'stream' ? value : null;
}
