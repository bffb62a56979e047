/** InnoDB lock modes: https://mariadb.com/kb/en/innodb-lock-modes/ */

/** The record locks on one page, as listed by SHOW ENGINE INNODB STATUS. */
interface RowLocks {
  readonly page: string;
  readonly isShared: boolean;
  /** Whether the lock covers the gap before a row, the row, or both (a next-key lock). */
  readonly covers: 'gap' | 'row' | 'both';
  /** True for an insert intention lock. */
  readonly inserts: boolean;
  readonly isWaiting: boolean;
  readonly rows: readonly number[];
}

const LOCKS =
  /^RECORD LOCKS (space id \d+ page no \d+) .* lock[_ ]mode ([SX])(.*)\n((?:(?!RECORD LOCKS|TABLE LOCK|---).*\n)*)/gm;
const ROW = /^Record lock, heap no (\d+)/gm;
/** Heap number of the supremum record, which represents only the gap after a page's last row. */
const SUPREMUM = 1;
const TRUNCATED = /LOCKS PRINTED FOR THIS TRX: SUPPRESSING/;

/**
 * Returns the transactions that block `waiter`, or null if the status output is insufficient to
 * determine them.
 */
export function findBlockers(waiter: string, others: readonly string[]): readonly string[] | null {
  const requested = parseLocks(waiter).find(({ isWaiting }) => isWaiting);
  if (requested === undefined || others.some((one) => TRUNCATED.test(one))) return null;
  const holders = others.filter((one) => parseLocks(one).some((held) => mustWait(requested, held)));
  return holders.length > 0 ? holders : null;
}

function parseLocks(transaction: string): RowLocks[] {
  return [...transaction.matchAll(LOCKS)].map(([, page, mode, description, rows]) => ({
    page: page!,
    isShared: mode === 'S',
    covers: description!.includes('gap before rec')
      ? 'gap'
      : description!.includes('rec but not gap')
        ? 'row'
        : 'both',
    inserts: description!.includes('insert intention'),
    isWaiting: description!.includes('waiting'),
    rows: [...rows!.matchAll(ROW)].map(([, row]) => Number(row)),
  }));
}

function mustWait(requested: RowLocks, held: RowLocks): boolean {
  const row = requested.rows.find((one) => held.rows.includes(one));
  if (requested.page !== held.page || row === undefined) return false;
  if (held.isWaiting || held.inserts || (requested.isShared && held.isShared)) return false;
  if (requested.inserts) return held.covers !== 'row';
  return requested.covers !== 'gap' && held.covers !== 'gap' && row !== SUPREMUM;
}
