import { types } from 'node:util';

import { describeValue } from '../../util/index.ts';
import type { DatabaseEndpoint } from '../servers/index.ts';
import { isError, listItems, measureValue, parseValue, type Value } from '../wire/index.ts';
import { QueryError, type ServerSocket } from './server-socket.ts';

export async function queryRedis(
  socket: ServerSocket,
  { password, database }: DatabaseEndpoint,
  command: readonly unknown[],
  isAsking = false,
): Promise<unknown> {
  const [name] = command;
  if (typeof name !== 'string' || !/^\S+$/.test(name))
    throw new TypeError("expected one argument for each word: redis(server, 'GET', key)");
  if (name.toUpperCase() === 'MULTI')
    throw new TypeError('each call has its own connection, so use EVAL in place of MULTI');
  const commands = [
    ...(password == null ? [] : [['AUTH', password]]),
    ...(database === undefined ? [] : [['SELECT', database]]),
    ...(isAsking ? [['ASKING']] : []),
    command,
  ].map(encodeCommand);
  let reply: unknown;
  for (const bytes of commands) {
    socket.write(bytes);
    reply = toReply(parseValue(await socket.read(measureValue)));
  }
  if (name.toUpperCase() !== 'HGETALL') return reply;
  const pairs = reply as string[];
  return Object.fromEntries(
    pairs.flatMap((key, at) => (at % 2 === 0 ? [[key, pairs[at + 1]]] : [])),
  );
}

export function encodeCommand(command: readonly unknown[]): Buffer {
  const parts = command.flatMap((word) => {
    if (typeof word !== 'string' && typeof word !== 'number' && !types.isUint8Array(word))
      throw new TypeError(`expected strings, numbers or buffers, got ${describeValue(word)}`);
    const bytes = types.isUint8Array(word) ? word : Buffer.from(String(word));
    return [Buffer.from(`$${bytes.length}\r\n`), bytes, Buffer.from('\r\n')];
  });
  return Buffer.concat([Buffer.from(`*${command.length}\r\n`), ...parts]);
}

function toReply(value: Value): unknown {
  const { type, content } = value;
  if (!Buffer.isBuffer(content)) return content && listItems(value).map(toReply);
  const text = content.toString();
  if (isError(value)) throw new QueryError(text, text.split(' ')[0]!);
  return type === ':' ? Number(text) : text;
}
