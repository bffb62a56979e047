import type { NodeId } from '../../sim/engine/env.ts';

/** A place in a log: the epoch tells two histories apart that a failover has made. */
export interface Position {
  readonly epoch: number;
  /** How many writes there are up to here. */
  readonly length: number;
}

/** Of the writes of each region, how many. */
export type Seen = Position | readonly number[];

interface Connect {
  readonly type: 'Connect';
}

export interface Connected {
  readonly type: 'Connected';
  readonly connection: number;
}

export interface Request {
  readonly type: 'Request';
  readonly connection: number;
  /** Counts the requests of the connection, from 1. */
  readonly sequence: number;
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
  /** A reader wants the word of whoever takes writes, and not of a copy. */
  readonly isForPrimary: boolean;
  /** What the client's session has seen, as the last answer said it. */
  readonly seen: Seen | null;
}

/**
 * `ok`: done, `value` is the answer; `compare`: a compare-and-set that found another value; `refused`: nothing happened, ask
 * elsewhere; `lost`: what the session has seen is nowhere any more; `unknown`: it may or may not take effect; `closed`: the
 * process that the request was meant for has died.
 */
export type Status = 'ok' | 'compare' | 'refused' | 'lost' | 'unknown' | 'closed';

export interface Answer {
  readonly type: 'Answer';
  readonly status: Status;
  readonly value: unknown;
  /** Refused: who may do it. */
  readonly ask: NodeId | null;
  readonly seen: Seen | null;
}

export type ClientMessage = Connect | Connected | Request | Answer;

export const clientMessageTypes: readonly ClientMessage['type'][] = [
  'Connect',
  'Connected',
  'Request',
  'Answer',
];
