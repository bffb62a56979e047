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
const BEHIND_LAST = 1;
const IS_CUT = /LOCKS PRINTED FOR THIS TRX: SUPPRESSING/;

/**
 * Returns the transactions that block `waiter`, or null if the status output is insufficient to
 * determine them.
 */
export function holdersIn(asker: string, others: readonly string[]): readonly string[] | null {
  const wanted = locksIn(asker).find(({ isWaiting }) => isWaiting);
  if (wanted === undefined || others.some((one) => IS_CUT.test(one))) return null;
  const holders = others.filter((one) => locksIn(one).some((held) => mustWait(wanted, held)));
  return holders.length > 0 ? holders : null;
}

function locksIn(transaction: string): RowLocks[] {
  return [...transaction.matchAll(LOCKS)].map(([, page, mode, words, rows]) => ({
    page: page!,
    isShared: mode === 'S',
    covers: words!.includes('gap before rec')
      ? 'gap'
      : words!.includes('rec but not gap')
        ? 'row'
        : 'both',
    inserts: words!.includes('insert intention'),
    isWaiting: words!.includes('waiting'),
    rows: [...rows!.matchAll(ROW)].map(([, row]) => Number(row)),
  }));
}

function mustWait(wanted: RowLocks, held: RowLocks): boolean {
  const row = wanted.rows.find((one) => held.rows.includes(one));
  if (wanted.page !== held.page || row === undefined) return false;
  if (held.isWaiting || held.inserts || (wanted.isShared && held.isShared)) return false;
  if (wanted.inserts) return held.covers !== 'row';
  return wanted.covers !== 'gap' && held.covers !== 'gap' && row !== BEHIND_LAST;
}
