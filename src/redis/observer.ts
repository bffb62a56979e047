import type { NodeEnv, NodeId } from '../sim/index.ts';
import type { Reply } from './reply.ts';
import type { RedisStore, Removal } from './store.ts';

/** A string key on one node, as seen by an observer. */
export interface ObservedKey {
  readonly value: string;
  /**
   * Remaining TTL in ms on the node's wall clock. Negative if expired, and null if the key has no
   * TTL.
   */
  readonly remainingMs: number | null;
}

/**
 * Reports changes of a node's keys to a checker. An observer does not affect the node's behaviour.
 */
export interface RedisObserver {
  readonly savedKeys?: {
    /** Called before the files are read. The result is called with the recovered keys. */
    recovering(env: NodeEnv): (store: RedisStore) => void;
    /** Called just before a graceful shutdown exits. */
    shutDown(env: NodeEnv, store: RedisStore): void;
  };
  /** Called when a new incarnation starts. `peek` reads a key without side effects. */
  started(node: NodeId, peek: (key: string) => ObservedKey | null): void;
  /**
   * `by` is the client that stored the key, or null if the key came from disk or from a primary.
   */
  stored(node: NodeId, key: string, copy: ObservedKey, by: NodeId | null): void;
  /** `overdueMs` is the time between the deadline and the detection of the expiry. */
  removed(
    node: NodeId,
    key: string,
    value: string,
    why: Removal,
    by: NodeId | null,
    overdueMs: number,
  ): void;
  /** Reports the current items of a list. Any deleted key is reported with no items. */
  queued(node: NodeId, key: string, items: readonly string[]): void;
  /** Called just before a client's command is executed. */
  onCommand(node: NodeId, command: readonly string[], by: NodeId): void;
  /**
   * Called when the reply is sent. With `aof: always` the command's changes are durable by then.
   * @param sinceCycleMs The time since the server last removed its expired keys.
   */
  onReply(node: NodeId, command: readonly string[], reply: Reply, sinceCycleMs: number): void;
}
