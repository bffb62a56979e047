import type { Call } from './call.ts';

/** The meaning of a call. Only a decoder decides it: no other code derives it from `text`. */
export interface CallMeaning {
  /** `write` means that the call can change data. A commit is a write, and a `BEGIN` is `none`. */
  effect: 'read' | 'write' | 'none' | 'unknown';
  /** The data that the request names. A script or a trigger may touch more. */
  data: readonly DataAccess[];
  /**
   * Set if the call carries none of the application's data. A `heartbeat` checks a connection or a
   * cluster, and `setup` prepares a connection. A client continues if an `optional` call fails.
   */
  routine: 'heartbeat' | 'setup' | 'optional' | null;
  intake: Intake | null;
}

export interface DataAccess {
  /** `lock` reads and guards against other writers. `replace` ignores the old value. */
  readonly mode: 'read' | 'lock' | 'insert' | 'replace' | 'update' | 'delete';
  /** The table, collection, topic, queue or channel. Null in a store that has only keys. */
  readonly table: string | null;
  /** The key or path, or the value that selects rows. Null if the call is not limited to one. */
  readonly key: string | null;
  /** The column or field that `key` is compared with. */
  readonly column?: string;
}

/** The part that a call plays when a process takes work from a server. */
export interface Intake {
  /**
   * A `request` asks for work once, and `subscribe` for as long as the connection lasts. `open`
   * creates a cursor, which `continue` reads.
   */
  readonly step: 'request' | 'subscribe' | 'unsubscribe' | 'open' | 'continue';
  /** The way of taking work, which is the same in every run: `BRPOP`, `cursor`, `polling`. */
  readonly source: string;
  /** The push or the failed call with which the server ended a subscription on a live connection. */
  cancelledBy?: Call;
}

export const POLLING = 'polling';

export type Boundary = 'begin' | 'commit' | 'rollback';

/** Calls that take effect together or not at all. */
export interface Transaction {
  /** The first one begins the transaction. */
  readonly calls: Call[];
  /** The first call that began a transaction although this one was still open. */
  nestedBegin?: Call;
  /** The call that commits or rolls back. Null if none has been sent. */
  end: Call | null;
  /** Also true if the server refused the commit. */
  isRolledBack: boolean;
}

export function isWriteAccess({ mode }: DataAccess): boolean {
  return mode !== 'read' && mode !== 'lock';
}

export function isWrite({ effect }: Call): boolean {
  return effect === 'write';
}

export function isCommit(call: Call): boolean {
  return call.transaction?.end === call && isWrite(call);
}

/** Records that the server rolled back the transaction of a call when it handled that call. */
export function recordRollback(call: Call): void {
  if (call.transaction === null) return;
  call.transaction.end ??= call;
  call.transaction.isRolledBack = true;
}

/** Assigns the calls of a run to their transactions. */
export class TransactionTracker {
  /** The latest transaction of each connection, and the transactions that have an ID. */
  readonly #transactions = new Map<number | string, Transaction>();

  /** A call that ends one transaction and begins the next has the first as its `transaction`. */
  add(call: Call, boundaries: readonly Boundary[] = [], id?: string): void {
    const key = id ?? call.connection;
    const join = (transaction: Transaction): Transaction => {
      this.#transactions.set(key, transaction);
      transaction.calls.push(call);
      call.transaction ??= transaction;
      return transaction;
    };
    const last = this.#transactions.get(key);
    // A client may repeat the commit of a transaction that has an ID.
    let open = last !== undefined && (last.end === null || id !== undefined) ? join(last) : null;
    // `COMMIT AND CHAIN` and scripts are writes, and end the open transaction on purpose.
    const isBegin = boundaries.at(-1) === 'begin' && boundaries[0] !== 'rollback';
    if (open !== null && isBegin && call.effect === 'none') open.nestedBegin ??= call;
    for (const boundary of boundaries)
      if (boundary === 'begin') open ??= join({ calls: [], end: null, isRolledBack: false });
      else if (open !== null) {
        Object.assign(open, { end: call, isRolledBack: boundary === 'rollback' });
        open = null;
      }
  }
}
