import type { Reply } from './reply.ts';
import type { StoredValue } from './value.ts';

/** A Redis command. `type` is the command or script name, so that a fault can target it. */
export interface RedisRequest {
  readonly type:
    | 'Set'
    | 'Get'
    | 'Incr'
    | 'Del'
    | 'Release'
    | 'Extend'
    | 'Fence'
    | 'Queue'
    | 'Subscribe';
  readonly command: readonly string[];
}

export interface RedisReply {
  readonly type: 'RedisReply';
  readonly reply: Reply;
}

/**
 * A pub/sub message to a subscriber. It is delivered at most once, without acknowledgement or
 * retry.
 */
export interface Published {
  readonly type: 'Published';
  readonly channel: string;
  readonly text: string;
}

/**
 * The primary's full data set, sent after changes and as a heartbeat. A primary that receives a
 * higher epoch steps down.
 */
export interface Replicate {
  readonly type: 'Replicate';
  readonly epoch: number;
  readonly entries: readonly (readonly [string, StoredValue])[];
  /** Messages published since the previous `Replicate`, for the replica's subscribers. */
  readonly published: readonly Published[];
}

export const redisMessageTypes: readonly string[] = [
  'Set',
  'Get',
  'Incr',
  'Del',
  'Release',
  'Extend',
  'Fence',
  'Queue',
  'Subscribe',
  'RedisReply',
  'Published',
  'Replicate',
];

/** Returns the channel on which the release of a lock is published. */
export function releaseChannel(key: string): string {
  return `released:${key}`;
}

/**
 * Returns the channel that notifies a fair lock's waiter that it is first in the queue and the lock
 * is free.
 */
export function turnChannel(waiter: string): string {
  return `turn:${waiter}`;
}
