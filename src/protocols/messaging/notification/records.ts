import type { Change } from '../../transactions/common/bank.ts';
import type { Fact } from './messages.ts';

/**
 * A record in A's database: a fact, the confirmation that a notifier has received it, or a rejected
 * request.
 */
export interface SourceRecord extends Fact {
  readonly kind: 'fact' | 'published' | 'rejected';
  readonly request: string;
  readonly debit: readonly Change[];
}

/**
 * A record in the notification table, local or shared: a new row, an attempt, its result, or the
 * alert.
 */
export interface TableRecord extends Fact {
  readonly kind: 'pending' | 'attempt' | 'unanswered' | 'success' | 'failed' | 'alarmed';
}

/** A record in B's database. */
export interface ReceiverRecord extends Fact {
  readonly kind: 'applied';
}
