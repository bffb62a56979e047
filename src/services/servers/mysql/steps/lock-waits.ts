import { existsSync, readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';

import type { RealSession } from './real-session.ts';
import { findBlockers } from './row-locks.ts';

/** Thread states that indicate a wait for a lock other than a row lock. */
const WAITS = /^(?:User lock|Waiting for)/;
const TRANSACTION = /^---TRANSACTION /m;
const WAITS_FOR_ROW = /^LOCK WAIT /m;
const THREAD = /^(?:MariaDB|MySQL) thread id (\d+),/m;

/**
 * InnoDB refreshes its `information_schema` tables only after they have not been read for 100 ms.
 */
const FRESH_MS = 102;
const HOLDERS = `select distinct holder.trx_mysql_thread_id from information_schema.innodb_lock_waits
  join information_schema.innodb_trx holder on holder.trx_id = blocking_trx_id
  join information_schema.innodb_trx asker on asker.trx_id = requesting_trx_id
  where asker.trx_mysql_thread_id = `;

/** Queries the lock waits of a MariaDB server. */
export class LockWaits {
  readonly #monitor: RealSession;
  #readMs = 0;

  constructor(monitor: RealSession) {
    this.#monitor = monitor;
  }

  /** Returns true if all these connections are blocked on locks. */
  async areWaiting(threads: readonly number[]): Promise<boolean> {
    const forRows = await this.findRowWaiters();
    const others = await this.#monitor.rows(
      `select id, tid, state from information_schema.processlist where id in (${threads.join()})`,
    );
    return (
      others.length === threads.length &&
      others.every(
        ([id, tid, state]) => (forRows.has(Number(id)) || WAITS.test(state!)) && isSleeping(tid!),
      )
    );
  }

  /** Returns the connections that are waiting for a row lock. */
  async findRowWaiters(): Promise<ReadonlySet<number>> {
    const transactions = await this.#transactions();
    return new Set(transactions.filter((one) => WAITS_FOR_ROW.test(one)).map(parseThreadId));
  }

  /** Returns the connections that hold the locks this one is waiting for. */
  async holders(thread: number): Promise<readonly number[]> {
    const transactions = await this.#transactions();
    const others = transactions.filter((one) => parseThreadId(one) !== thread);
    const waiter = transactions.find((one) => parseThreadId(one) === thread) ?? '';
    return findBlockers(waiter, others)?.map(parseThreadId) ?? this.#slowHolders(thread);
  }

  async #slowHolders(thread: number): Promise<readonly number[]> {
    for (;;) {
      await pause(Math.max(0, this.#readMs + FRESH_MS - performance.now()));
      const rows = await this.#monitor.rows(HOLDERS + String(thread));
      this.#readMs = performance.now();
      if (rows.length > 0) return rows.map(([holder]) => Number(holder));
    }
  }

  async #transactions(): Promise<string[]> {
    const [[, , status]] = (await this.#monitor.rows('show engine innodb status')) as [
      [string, string, string],
    ];
    return status.split(TRANSACTION);
  }

  /** Kills a connection and waits until the server has removed it. */
  async end(thread: number): Promise<void> {
    const existsQuery = `select 1 from information_schema.processlist where id = ${thread}`;
    // The connection may already have closed.
    await this.#monitor.query(`kill ${thread}`).catch(() => undefined);
    while ((await this.#monitor.rows(existsQuery)).length > 0);
  }
}

const parseThreadId = (transaction: string): number => Number(THREAD.exec(transaction)?.[1]);

/**
 * Reads the thread's state from /proc on Linux. On other systems the thread is assumed to be
 * sleeping.
 */
function isSleeping(tid: string): boolean {
  const file = `/proc/${tid}/stat`;
  return !existsSync(file) || /\) S /.test(readFileSync(file, 'utf8'));
}
