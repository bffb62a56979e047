// The real server keeps running through a simulated crash, so prepared transactions and their locks
// survive it. This file gives them simulated times.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { message, readValues } from '../../../wire/index.ts';
import { HAS_PREPARED_UNLOGGED } from '../sessions/recovery.ts';
import { EVENT_CODE } from '../sessions/session-functions.ts';
import type { RealSession } from './real-session.ts';

export const USES_PREPARED = /\bprepare\b[^;]*\btransaction\b|pg_prepared_xacts/i;

/** A transaction without a file was prepared during the current step. */
export const PREPARED_VIEW = `
  create function pg_catalog.splitbrain_prepared_at(xid) returns timestamptz language sql security definer as
  $$ select coalesce(host_pg_read_file('clocks/prepared-' || $1, 0, 200, true)::timestamptz, statement_timestamp()) $$;
  alter view pg_catalog.pg_prepared_xacts rename to host_pg_prepared_xacts;
  create view pg_catalog.pg_prepared_xacts as
  select transaction, gid, splitbrain_prepared_at(transaction) as prepared, owner, database
  from host_pg_prepared_xacts order by transaction::text::bigint;
  grant select on pg_catalog.pg_prepared_xacts to public;`;

/** Stores `time` for each prepared transaction that has none yet. */
export async function recordPreparedTimes(
  monitor: RealSession,
  clocks: string,
  time: string,
): Promise<void> {
  const rows = await monitor.query('select transaction from pg_prepared_xact()');
  for (const id of readValues(Buffer.concat(rows))) {
    const file = join(clocks, `prepared-${id}`);
    if (!existsSync(file)) writeFileSync(file, time);
  }
}

const PREPARED = message('C', 'PREPARE TRANSACTION');

/** Returns an event if these responses confirm a transaction that a crash cannot treat correctly. */
export async function checkPrepared(
  monitor: RealSession,
  responses: readonly Buffer[],
): Promise<Buffer[]> {
  if (!responses.some((one) => one.equals(PREPARED))) return [];
  if ((await monitor.value(`select ${HAS_PREPARED_UNLOGGED}`)) !== 't') return [];
  return [message('N', 'SINFO', `C${EVENT_CODE}`, 'Mprepared-unlogged', Buffer.alloc(1))];
}
