import { NOT_INTEGER, SYNTAX, WRONG_TYPE } from '../errors.ts';
import type { KeyAccess, CommandHandler } from '../key-access.ts';
import { NIL, error } from '../reply.ts';
import type { ErrorReply, Reply } from '../reply.ts';
import {
  INVALID_ID,
  LAST,
  between,
  parseCount,
  entryReply,
  idAfter,
  parseStreamId,
  formatStreamId,
} from './stream-ids.ts';
import { findGroup, touchConsumer, withGroup } from './stream-groups.ts';
import { countEntriesRead } from './stream-lag.ts';
import { getStream } from './streams.ts';
import type { PendingEntry, StreamGroup, StreamId, StreamValue } from '../value.ts';
import { readCommand, writeCommand } from './define-command.ts';

/** Parsed arguments of XREAD and XREADGROUP. */
export interface StreamRequest {
  readonly count: number;
  /** BLOCK timeout in ms. 0 blocks indefinitely, and null does not block. */
  readonly blockMs: number | null;
  readonly group: readonly [name: string, consumer: string] | null;
  readonly acknowledges: boolean;
  readonly streams: readonly (readonly [key: string, id: string])[];
}

/** These commands never block. A server that supports blocking reruns them when data arrives. */
export const streamReadCommands: Readonly<Record<string, CommandHandler>> = {
  XREAD: readCommand(
    3,
    (args, keys) => {
      const request = parseStreamRequest('xread', args);
      if ('error' in request) return request;
      return readAll(request, (key, id) => readNew(keys, key, id, request.count));
    },
    Infinity,
  ),
  XREADGROUP: writeCommand(
    6,
    (args, keys) => {
      const request = parseStreamRequest('xreadgroup', args);
      if ('error' in request) return request;
      return readAll(request, (key, id) => readAsGroup(keys, key, id, request));
    },
    Infinity,
  ),
};

export function parseStreamRequest(
  commandName: string,
  args: readonly string[],
): StreamRequest | ErrorReply {
  const isGroup = commandName === 'xreadgroup';
  let request: StreamRequest = {
    count: Infinity,
    blockMs: null,
    group: null,
    acknowledges: false,
    streams: [],
  };
  for (let i = 0; i < args.length; i += 1) {
    const arg = args[i]!.toUpperCase();
    const value = args[i + 1];
    if (arg === 'STREAMS') {
      const rest = args.slice(i + 1);
      const half = rest.length / 2;
      if (half === 0 || !Number.isInteger(half))
        return error(
          `ERR Unbalanced '${commandName}' list of streams: for each stream key an ID or '${isGroup ? '>' : '$'}' must be specified.`,
        );
      const streams = rest.slice(0, half).map((key, index) => [key, rest[half + index]!] as const);
      if (isGroup && request.group === null)
        return error('ERR Missing GROUP option for XREADGROUP');
      return { ...request, streams };
    }
    if (arg === 'NOACK' && isGroup) {
      request = { ...request, acknowledges: true };
      continue;
    }
    if (value === undefined) return SYNTAX;
    if (arg === 'GROUP' && isGroup && i + 2 < args.length) {
      request = { ...request, group: [value, args[i + 2]!] };
      i += 2;
      continue;
    }
    const number = parseCount(value);
    if (arg === 'COUNT') {
      if (number === null) return NOT_INTEGER;
      request = { ...request, count: number || Infinity };
    } else if (arg === 'BLOCK') {
      if (number === null) return error('ERR timeout is not an integer or out of range');
      if (value.startsWith('-')) return error('ERR timeout is negative');
      request = { ...request, blockMs: number };
    } else return SYNTAX;
    i += 1;
  }
  return SYNTAX;
}

/** Omits streams without matching entries, and returns nil if no stream has any. */
function readAll(
  { streams }: StreamRequest,
  read: (key: string, id: string) => readonly Reply[] | ErrorReply | null,
): Reply {
  const found: Reply[] = [];
  for (const [key, id] of streams) {
    const entries = read(key, id);
    if (entries === null) continue;
    if ('error' in entries) return entries;
    found.push([key, entries]);
  }
  return found.length === 0 ? NIL : found;
}

function readNew(
  keys: KeyAccess,
  key: string,
  arg: string,
  count: number,
): readonly Reply[] | ErrorReply | null {
  const stream = getStream(keys, key);
  if (stream === null) return WRONG_TYPE;
  if (arg === '>')
    return error(
      'ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.',
    );
  const after = arg === '$' ? null : parseStreamId(arg);
  if (after === null && arg !== '$') return INVALID_ID;
  if (stream === undefined || after === null) return null;
  const entries = between(stream.entries, idAfter(after), LAST).slice(0, count);
  return entries.length === 0 ? null : entries.map(entryReply);
}

function readAsGroup(
  keys: KeyAccess,
  key: string,
  arg: string,
  { group: names, count, acknowledges }: StreamRequest,
): readonly Reply[] | ErrorReply | null {
  const [name, consumer] = names!;
  const stream = getStream(keys, key);
  if (stream === null) return WRONG_TYPE;
  const group = findGroup(stream, name);
  if (stream === undefined || group === undefined)
    return error(
      `NOGROUP No such key '${key}' or consumer group '${name}' in XREADGROUP with GROUP option`,
    );
  if (arg === '$')
    return error(
      'ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history of this consumer by specifying a proper ID, or use the > ID to get new messages. The $ ID would just return an empty result set.',
    );
  const after = arg === '>' ? null : parseStreamId(arg);
  if (after === null && arg !== '>') return INVALID_ID;
  const known = touchConsumer(group, consumer, keys.nowMs);
  if (after !== null) {
    keys.put(key, withGroup(stream, known));
    return history(stream, known, consumer, after, count);
  }
  const entries = between(stream.entries, idAfter(group.last), LAST).slice(0, count);
  if (entries.length === 0) {
    if (known.consumers.length !== group.consumers.length) keys.put(key, withGroup(stream, known));
    return null;
  }
  const delivered: readonly PendingEntry[] = entries.map(({ id }) => {
    return { id, consumer, deliveredMs: keys.nowMs, deliveries: 1 };
  });
  keys.put(
    key,
    withGroup(stream, {
      ...known,
      last: entries.at(-1)!.id,
      read: countEntriesRead(stream, group, entries),
      pending: acknowledges ? known.pending : [...known.pending, ...delivered],
    }),
  );
  return entries.map(entryReply);
}

/** Returns the consumer's unacknowledged entries. A deleted entry has nil instead of its fields. */
function history(
  { entries }: StreamValue,
  { pending }: StreamGroup,
  consumer: string,
  after: StreamId,
  count: number,
): readonly Reply[] {
  return between(pending, idAfter(after), LAST)
    .filter((entry) => entry.consumer === consumer)
    .slice(0, count)
    .map(({ id }) => [formatStreamId(id), between(entries, id, id)[0]?.words ?? NIL]);
}
