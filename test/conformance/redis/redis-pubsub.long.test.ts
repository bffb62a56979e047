import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { expect, it } from 'vitest';

import type { Reply } from '../../../src/redis/index.ts';
import { OneRedis } from '../../redis/one-redis.ts';
import { RealRedis } from './real-redis.ts';
import {
  bytes,
  runPubSubSession,
  type PubSubServer,
  type PubSubTranscript,
} from './redis-pubsub.ts';
import { IS_RECORDING, REAL_SERVER } from '../mode.ts';

const GOLDEN = new URL('../../golden/redis-7.0.15-pubsub.json', import.meta.url);
/** The reply to PING, without and with a subscription. */
const PONG = /(?:\+PONG|\*2\r\n\$4\r\npong\r\n\$0\r\n)\r\n$/;

/** ioredis does not distinguish a status reply from a string. */
const plain = (reply: unknown): unknown =>
  typeof reply === 'object' && reply !== null && 'simple' in reply ? reply.simple : reply;

function simulated(): PubSubServer {
  const redis = new OneRedis({ aof: 'no' });
  const received: string[] = [];
  let consumed = 0;
  /** Collects the messages that were published since the last call. */
  const collect = (): void => {
    for (const { channel, text } of redis.received.slice(consumed))
      received.push(bytes(['message', channel, text]));
    consumed = redis.received.length;
  };
  return {
    send: (command) => {
      const reply = plain(redis.send(command));
      redis.wait(5);
      collect();
      return Promise.resolve(reply);
    },
    listen: (line) => {
      received.push(bytes(redis.send(line) as Reply));
      return Promise.resolve();
    },
    heard: () => received.join(''),
  };
}

it('a subscriber receives the same bytes as from the recorded server', async () => {
  const recorded = JSON.parse(readFileSync(GOLDEN, 'utf8')) as PubSubTranscript;
  expect(recorded.heard).toContain('message');
  expect(await runPubSubSession(simulated())).toEqual(recorded);
});

it('a real Redis server sends the same bytes', REAL_SERVER, async () => {
  const server = new RealRedis(19_020);
  await server.start();
  const socket = connect(19_020, '127.0.0.1');
  let text = '';
  socket.setEncoding('utf8').on('data', (part: string) => (text += part));
  /** The reply to PING arrives after everything that the server sent before it. */
  const flush = async (): Promise<void> => {
    socket.write('PING\r\n');
    while (!PONG.test(text)) await once(socket, 'data');
    text = text.replace(PONG, '');
  };
  try {
    const real = await runPubSubSession({
      send: async (command) => {
        const reply = await server.send(command);
        await flush();
        return reply;
      },
      listen: async (line) => {
        socket.write(`${line}\r\n`);
        await flush();
      },
      heard: () => text,
    });
    if (IS_RECORDING) writeFileSync(GOLDEN, `${JSON.stringify(real, null, 2)}\n`);
    expect(await runPubSubSession(simulated())).toEqual(real);
  } finally {
    socket.destroy();
    await server.stop();
  }
});
