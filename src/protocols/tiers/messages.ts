import type { CallResult, Message } from '../../sim/engine/env.ts';

/**
 * Why data is read where it is kept: somebody asked and no cache stands before it, a cache had nothing, whoever asked does so again
 * or asks another server, too, or a cache is filled before anybody asks.
 */
export type Cause = 'asked' | 'miss' | 'retry' | 'warm-up';

export interface Read extends Message {
  readonly type: 'Read';
  readonly key: string;
  /** Of a read of the data itself. */
  readonly cause: Cause;
}

export interface Write extends Message {
  readonly type: 'Write';
  readonly key: string;
  readonly value: unknown;
  /** Of the client's request: who tries it again sends the same one. */
  readonly id: string;
}

/** To whom asks for a key. `refused`: nothing has happened. `unknown`: nobody knows. */
export interface Answer extends Message {
  readonly type: 'Answer';
  readonly status: 'ok' | 'refused' | 'unknown';
  /** Null: the key has no row, or one with nothing in it. */
  readonly value: unknown;
  /** Whether it has a row. */
  readonly exists: boolean;
  /** Who refused, or was silent. */
  readonly reason: Reason | null;
}

export type Reason =
  | 'limit'
  | 'threads'
  | 'optional'
  | 'breaker'
  | 'bulkhead'
  | 'server'
  | 'timeout'
  /** It can never be written. */
  | 'poisoned'
  /** The key lives elsewhere by now. */
  | 'moved';

/** Looks into a cache. */
interface Get extends Message {
  readonly type: 'Get';
  readonly key: string;
  /** Asks for leave to fill the key in when it is missing. */
  readonly lease: boolean;
}

export interface Entry {
  readonly value: unknown;
  readonly exists: boolean;
}

export interface Got extends Message {
  readonly type: 'Got';
  readonly entry: Entry | null;
  /** Leave to fill it in; null: none was asked for, or somebody else has it. */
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

export interface Done extends Message {
  readonly type: 'Done';
  /** False: there was no room, or no leave. */
  readonly isKept: boolean;
}

/** To itself: waits for what another task of this process finds out. */
export interface Join extends Message {
  readonly type: 'Join';
  readonly meeting: number;
}

/** To the old place of a key: its new one takes over. */
export interface Give extends Message {
  readonly type: 'Give';
  readonly key: string;
}

export interface Given extends Message {
  readonly type: 'Given';
  readonly value: unknown;
  /** Of all requests that have written it. */
  readonly ids: readonly string[];
}

export type Request = Read | Write;
export type CacheRequest = Get | Put | Drop;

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
];

export function refused(reason: Reason): Answer {
  return { type: 'Answer', status: 'refused', value: null, exists: false, reason };
}

/** Silence may mean anything. */
const SILENCE: Answer = {
  type: 'Answer',
  status: 'unknown',
  value: null,
  exists: false,
  reason: 'timeout',
};

/** What came of asking: the answer, or silence, which leaves open what happened. */
export function answerIn(result: CallResult<Answer>): Answer {
  return result.ok ? result.message : SILENCE;
}
