import type { Reply } from '../../../src/redis/index.ts';
import { OneRedis } from '../../redis/one-redis.ts';
import { bytes, type PubSubServer } from './redis-pubsub.ts';

export const GOLDEN = new URL('../../golden/redis-7.0.15-pubsub.json', import.meta.url);

/** ioredis does not distinguish a status reply from a string. */
const plain = (reply: unknown): unknown =>
  typeof reply === 'object' && reply !== null && 'simple' in reply ? reply.simple : reply;

export function createSimulatedServer(): PubSubServer {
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
