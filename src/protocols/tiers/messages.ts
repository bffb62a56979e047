import type { CallResult, Message } from '../../sim/index.ts';

/**
 * The cause of a database read: a request without a cache, a cache miss, a retry (including hedges
 * and fan-out), a cache warm-up, or a further query of the same request.
 */
export type Cause = 'asked' | 'miss' | 'retry' | 'warm-up' | 'query';

export interface Read extends Message {
  readonly type: 'Read';
  readonly key: string;
  /** The cause of the database read that this request leads to. */
  readonly cause: Cause;
  /** Set if a fan-out sends this to a shard that does not own the key. */
  readonly isForOtherShard?: true;
}

export interface Write extends Message {
  readonly type: 'Write';
  readonly key: string;
  readonly value: unknown;
  /** The id of the client's request, which stays the same in a retry. */
  readonly id: string;
  /** The incarnation of the receiver that may execute this request. Defaults to the first. */
  readonly incarnation?: number;
}

/**
 * The response to a read or a write. `refused` means that it had no effect, and `unknown` that it
 * may have had one.
 */
export interface TierResponse extends Message {
  readonly type: 'Answer';
  readonly status: 'ok' | 'refused' | 'unknown';
  /** Null if the key has no row or the row is empty. */
  readonly value: unknown;
  /** Whether the key has a row. */
  readonly exists: boolean;
  /** The reason for the rejection or the unknown outcome. */
  readonly reason: Reason | null;
}

/** The response to a write that names an earlier incarnation of the server. */
export interface Restarted extends Message {
  readonly type: 'Restarted';
  readonly incarnation: number;
}

export type Reason =
  | 'limit'
  | 'threads'
  | 'optional'
  | 'breaker'
  | 'bulkhead'
  | 'server'
  | 'timeout'
  /** The key can never be written. */
  | 'poisoned'
  /** The key has moved to another shard. */
  | 'moved';

/** A cache lookup. */
interface Get extends Message {
  readonly type: 'Get';
  readonly key: string;
  /** Whether to request a lease to fill the key on a miss. */
  readonly lease: boolean;
}

export interface Entry {
  readonly value: unknown;
  readonly exists: boolean;
}

export interface Got extends Message {
  readonly type: 'Got';
  readonly entry: Entry | null;
  /** The lease to fill the key. Null if none was requested or another reader holds it. */
  readonly lease: number | null;
}

export interface Put extends Message {
  readonly type: 'Set';
  readonly key: string;
  readonly entry: Entry;
  readonly ttlUs: number;
  readonly lease: number | null;
}

interface Drop extends Message {
  readonly type: 'Delete';
  readonly key: string;
}

/** Returns a lease whose holder has nothing to store. */
interface Release extends Message {
  readonly type: 'Release';
  readonly key: string;
  readonly lease: number;
}

export interface Done extends Message {
  readonly type: 'Done';
  /** False if the cache was full or the lease was invalid. */
  readonly isKept: boolean;
}

/** A message from a process to itself that waits for another task's result. */
export interface Join extends Message {
  readonly type: 'Join';
  readonly meeting: number;
}

/** Requests a key from its previous owner during resharding. */
export interface Give extends Message {
  readonly type: 'Give';
  readonly key: string;
}

export interface Given extends Message {
  readonly type: 'Given';
  readonly value: unknown;
  /** The ids of all requests that have written the key. */
  readonly ids: readonly string[];
}

/** A write as a database stores it. */
export interface Written {
  readonly key: string;
  readonly value: unknown;
  readonly id: string;
}

/** Sends one write of a primary's log to a replica. */
export interface Replicate extends Message {
  readonly type: 'Replicate';
  readonly position: number;
  readonly written: Written;
}

export interface Replicated extends Message {
  readonly type: 'Replicated';
  /** The number of writes that are durable on the replica. */
  readonly applied: number;
}

export type Request = Read | Write;
export type CacheRequest = Get | Put | Drop | Release;

export const messageTypes: readonly string[] = [
  'Read',
  'Write',
  'Answer',
  'Get',
  'Got',
  'Set',
  'Delete',
  'Done',
  'Join',
  'Give',
  'Given',
  'Replicate',
  'Replicated',
  'Release',
  'Restarted',
];

export function createRejection(reason: Reason): TierResponse {
  return { type: 'Answer', status: 'refused', value: null, exists: false, reason };
}

/** The result of a timeout, after which the outcome is unknown. */
const TIMEOUT_RESPONSE: TierResponse = {
  type: 'Answer',
  status: 'unknown',
  value: null,
  exists: false,
  reason: 'timeout',
};

/** Returns the response of a call, or an `unknown` response if it timed out. */
export function getResponse(result: CallResult<TierResponse>): TierResponse {
  return result.ok ? result.message : TIMEOUT_RESPONSE;
}
