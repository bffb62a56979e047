import { isUtf8 } from 'node:buffer';

import { encodeRedisCommand, parseExactNumber, type ServerSocket } from '../../queries/index.ts';
import type { DatabaseEndpoint } from '../../servers/index.ts';
import { isError, listItems, measureValue, parseValue, type Value } from '../../wire/index.ts';
import { MAX_ROWS, type Row, type Table } from './table.ts';

type Command = readonly (string | number | Buffer)[];

/** The command that reads each type of key, and the arguments that follow the key. */
const READ_COMMANDS: Readonly<Record<string, readonly [string, ...Command]>> = {
  string: ['GET'],
  hash: ['HGETALL'],
  set: ['SMEMBERS'],
  list: ['LRANGE', 0, MAX_ROWS - 1],
  zset: ['ZRANGE', 0, MAX_ROWS - 1, 'WITHSCORES'],
  stream: ['XRANGE', '-', '+', 'COUNT', MAX_ROWS],
};
/** Stands for a hash field named `key`, because that is the name of the Redis key. */
const KEY_FIELD = 'field:key';

/** Yields each database that has keys, and always database 0. */
export async function* readRedis(
  socket: ServerSocket,
  { password }: DatabaseEndpoint,
): AsyncIterable<Table> {
  const login = password == null ? [] : [['AUTH', password]];
  const keyspace = toText((await send(socket, [...login, ['INFO', 'keyspace']])).at(-1)!);
  yield await readDatabase(socket, '');
  for (const [, number] of keyspace.matchAll(/^db([1-9]\d*):/gm)) {
    await send(socket, [['SELECT', number!]]);
    yield await readDatabase(socket, `/${number!}`);
  }
}

async function readDatabase(socket: ServerSocket, suffix: string): Promise<Table> {
  const [names] = await send(socket, [['KEYS', '*']]);
  if (isError(names!)) throw new Error(toText(names!));
  const keys = listItems(names!)
    .map(toBytes)
    .sort((a, b) => a.compare(b))
    .slice(0, MAX_ROWS);
  const types = await send(
    socket,
    keys.map((key) => ['TYPE', key]),
  );
  const typed = keys
    .map((key, at) => ({ key, type: toText(types[at]!) }))
    .filter(({ type }) => type in READ_COMMANDS);
  const replies = await send(
    socket,
    typed.map(({ key, type }) => {
      const [name, ...rest] = READ_COMMANDS[type]!;
      return [name, key, ...rest];
    }),
  );
  // A key may have expired or changed its type in the meantime.
  const entries = typed
    .map((entry, at) => ({ ...entry, reply: replies[at]! }))
    .filter(({ reply }) => reply.content !== null && !isError(reply));
  return {
    suffix,
    keyFields: ['key'],
    rows: entries.map(({ key, type, reply }) => ({ key: decode(key), ...toFields(type, reply) })),
    write: async (rowIndex, field, value) => {
      const { key, type } = entries[rowIndex]!;
      const command =
        type === 'hash'
          ? ['HSET', key, field === KEY_FIELD ? 'key' : field, value]
          : ['SET', key, value, 'KEEPTTL'];
      return !(await send(socket, [command])).some(isError);
    },
  };
}

/** Sends the commands in one pipeline. */
async function send(socket: ServerSocket, commands: readonly Command[]): Promise<Value[]> {
  socket.write(Buffer.concat(commands.map(encodeRedisCommand)));
  const replies: Value[] = [];
  while (replies.length < commands.length)
    replies.push(parseValue(await socket.read(measureValue)));
  return replies;
}

function toFields(type: string, reply: Value): Row {
  const items = listItems(reply);
  switch (type) {
    case 'hash':
      return Object.fromEntries(
        toPairs(items)
          .map(([name, value]) => [name === 'key' ? KEY_FIELD : name, value] as const)
          .sort(([a], [b]) => (a < b ? -1 : 1)),
      );
    case 'set':
      return { value: items.toSorted((a, b) => toBytes(a).compare(toBytes(b))).map(toData) };
    case 'list':
      return { value: items.map(toData) };
    case 'zset':
      return { value: toPairs(items).map(([member, score]) => ({ member, score })) };
    case 'stream':
      return {
        value: items.map(listItems).map(([id, fields]) => ({
          id: toText(id!),
          fields: Object.fromEntries(toPairs(listItems(fields!))),
        })),
      };
    default:
      return { value: toData(reply) };
  }
}

function toPairs(items: readonly Value[]): (readonly [string, unknown])[] {
  return items.flatMap((name, at) =>
    at % 2 === 0 ? [[toText(name), toData(items[at + 1]!)] as const] : [],
  );
}

const toBytes = ({ content }: Value): Buffer => content as Buffer;
const decode = (bytes: Buffer): string => bytes.toString(isUtf8(bytes) ? 'utf8' : 'hex');
const toText = (value: Value): string => decode(toBytes(value));

function toData(value: Value): unknown {
  const text = toText(value);
  if (!isUtf8(toBytes(value))) return text;
  if (/^-?(?:0|[1-9]\d*)(?:\.\d+)?$/.test(text)) return parseExactNumber(text);
  try {
    // @standard JSON
    return /^\s*(?:[[{"]|true|false|null)/.test(text) ? JSON.parse(text) : text;
  } catch {
    return text;
  }
}
