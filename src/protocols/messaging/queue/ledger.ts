import type { Transfer } from './messages.ts';

export type RowState = 'debited' | 'barred' | 'reversed';

/**
 * The interface from a process of A to its database. Callbacks run once their result is durable.
 */
export interface Ledger {
  /**
   * Returns the outcome for a key, or undefined if there is none yet or it is not known locally.
   */
  known(key: string): RowState | undefined;
  /** Allocates the outbox row id for a transaction that is starting. */
  nextOutboxId(): number;
  /** Runs the local transaction, idempotently. `uncovered` means insufficient funds. */
  debit(
    transfer: Transfer,
    outboxId: number,
    then: (state: 'debited' | 'barred' | 'uncovered') => void,
  ): void;
  /** Reads whether a debit exists now. One may still be committed later. */
  select(key: string, then: (committed: boolean) => void): void;
  /**
   * Like {@link select}, but inserts a barrier row if there is no debit, so that none can follow
   * (dtm's QueryPrepared).
   */
  bar(key: string, then: (committed: boolean) => void): void;
  /** Reverses the debit. It does not call back if the key is unknown. */
  reverseDebit(key: string, then: () => void): void;
}
