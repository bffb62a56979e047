import type { MessageReceiver } from '../leaders.ts';
import type { AdapterContext, AdapterTransport } from '../options.ts';
import type { OperationAttempt } from '../store/operations.ts';

/** A transfer of money between two accounts. */
export interface Transfer {
  /** Unique within the run. */
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/** The change that a transfer makes to one account. It is a JSON value, so it can be logged. */
export interface TransferBranch {
  /** The id of the transfer. */
  readonly id: string;
  readonly account: string;
  readonly delta: number;
}

/** The argument of `transfer`. */
export interface TransferRequest extends Transfer, OperationAttempt {
  /** The debit and the credit. */
  readonly branches: readonly TransferBranch[];
}

/**
 * The suite's accounts, which are durable and are reached over the network. Every call is
 * idempotent. It rejects with the code `REFUSED` if it had no effect and never will, and with
 * `ETIMEDOUT` if the outcome is unknown.
 */
export interface Participants {
  /** Prepare in 2PC, or Try in TCC. Any branch may be refused. */
  readonly prepare: (branch: TransferBranch) => Promise<void>;
  /** Commit or Confirm. */
  readonly commit: (branch: TransferBranch) => Promise<void>;
  /** Abort or Cancel. A `prepare` that arrives later is refused. */
  readonly abort: (branch: TransferBranch) => Promise<void>;
  /** The action of a saga, which is visible at once. Any branch may be refused. */
  readonly apply: (branch: TransferBranch) => Promise<void>;
  /** Undoes `apply`. An `apply` that arrives later is refused. */
  readonly compensate: (branch: TransferBranch) => Promise<void>;
  /** Lists the branches that this node has prepared and that are still open, like `XA RECOVER`. */
  readonly listPrepared: () => Promise<TransferBranch[]>;
}

/** The argument of `coordinator` in the contract `transactions`. */
export interface CoordinatorContext extends AdapterContext, AdapterTransport {
  readonly participants: Participants;
}

/** The result of `coordinator` in the contract `transactions`. */
export interface TransactionCoordinator extends MessageReceiver {
  /**
   * Returns true if the transfer commits, and false if it is rolled back. Either may finish later.
   * After an exception or a timeout, the outcome counts as unknown.
   */
  transfer(request: TransferRequest): boolean | Promise<boolean>;
}

/** The argument of `client` in the contract `transactions`. That of `server` also has `send`. */
export interface BankContext extends AdapterContext {
  readonly accounts: readonly string[];
  /** The balance with which each account must start. */
  readonly initialBalance: number;
}

/** The balance of each account. */
export type Balances = Readonly<Record<string, number>>;

/** The result of `client` or `server` in the contract `transactions`. */
export interface BankOperations extends TransactionCoordinator {
  audit(attempt: OperationAttempt): Balances | Promise<Balances>;
  /** Returns the ids of the transactions that `server` has not finished. */
  listOpen?(attempt: OperationAttempt): readonly unknown[] | Promise<readonly unknown[]>;
}
