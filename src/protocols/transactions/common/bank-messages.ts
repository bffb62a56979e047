import type { Message } from '../../../sim/index.ts';
import type { Change } from './bank.ts';

/**
 * A client's request to run a transaction. `request` is an idempotency key that stays the same
 * across retries.
 */
export interface Begin extends Message {
  readonly type: 'Begin';
  readonly request: string;
  /** The tokens of the client's earlier requests that are open. It has finished with the others. */
  readonly open?: readonly number[];
  readonly changes: readonly Change[];
}
/** The outcome of a transaction, using the protocol's own outcome names. */
export interface BeginReply<Outcome extends string = string> extends Message {
  readonly type: 'BeginReply';
  readonly gid: string;
  readonly outcome: Outcome;
  readonly reason: string;
}
/** Reads an account's available amount, without a lock or a transaction. */
export interface Read extends Message {
  readonly type: 'Read';
  readonly account: string;
}
export interface ReadReply extends Message {
  readonly type: 'ReadReply';
  readonly amount: number;
}
