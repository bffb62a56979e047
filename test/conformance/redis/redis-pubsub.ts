import type { Reply } from '../../../src/redis/index.ts';

/**
 * The transcript of a subscriber and a publisher. golden/redis-7.0.15-pubsub.json holds that of a
 * real server.
 */
export interface PubSubTranscript {
  /** All bytes that the subscriber received, in RESP 2. */
  readonly heard: string;
  /** The replies to the publisher. */
  readonly replies: readonly unknown[];
}

/** The interface through which the real and the simulated server are driven. */
export interface PubSubServer {
  /** Sends a command on the publishing connection. */
  readonly send: (command: readonly string[]) => Promise<unknown>;
  /** Sends a command on the subscribing connection and waits until it has taken effect. */
  readonly listen: (line: string) => Promise<void>;
  readonly heard: () => string;
}

export async function runPubSubSession({
  send,
  listen,
  heard,
}: PubSubServer): Promise<PubSubTranscript> {
  const replies: unknown[] = [];
  const publish = async (line: string): Promise<void> => {
    replies.push(await send(line.split(' ')));
  };
  await publish('PUBLISH news early');
  await listen('SUBSCRIBE');
  await listen('SUBSCRIBE news');
  await listen('SUBSCRIBE other');
  await publish('PUBLISH news one');
  await publish('PUBLISH nobody two');
  await publish('PUBLISH news');
  // Acquire a lock, fail to acquire it again, and publish its release.
  await publish('EVAL try-acquire 1 lock a 60000');
  await publish('PERSIST lock');
  await publish('EVAL try-acquire 1 lock b 60000');
  await publish('EVAL release-and-tell 1 lock b news');
  await publish('EVAL release-and-tell 1 lock a news');
  await publish('EVAL release-and-tell 1 lock a news');
  // The first waiter of a fair lock is notified on its own channel.
  const keys = '3 fair queue times';
  await listen('SUBSCRIBE turn:b');
  await publish(`EVAL fair-acquire ${keys} a 60000 9000`);
  await publish(`EVAL fair-acquire ${keys} b 60000 9000`);
  await publish(`EVAL fair-acquire ${keys} c 60000 9000`);
  await publish('PERSIST fair');
  await publish(`EVAL fair-try-acquire ${keys} c 60000 9000`);
  await publish(`EVAL fair-release-and-tell ${keys} c 9000`);
  await publish(`EVAL fair-release-and-tell ${keys} a 9000`);
  await listen('UNSUBSCRIBE news');
  await listen('UNSUBSCRIBE news');
  await publish('PUBLISH news three');
  await publish('PUBLISH other four');
  return { heard: heard(), replies };
}

/** Encodes a reply in RESP 2. */
export function bytes(reply: Reply): string {
  if (reply === null) return '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${Buffer.byteLength(reply)}\r\n${reply}\r\n`;
  if ('integer' in reply) return `:${reply.integer}\r\n`;
  if ('simple' in reply) return `+${reply.simple}\r\n`;
  if ('error' in reply) return `-${reply.error}\r\n`;
  return `*${reply.length}\r\n${reply.map(bytes).join('')}`;
}
