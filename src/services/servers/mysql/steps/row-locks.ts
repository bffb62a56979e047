/** https://mariadb.com/kb/en/innodb-lock-modes/ */

/** Locks of rows of one page, as InnoDB's status tells of them. */
interface RowLocks {
  readonly page: string;
  readonly isShared: boolean;
  /** Of the gap before a row, of the row, or of both. */
  readonly covers: 'gap' | 'row' | 'both';
  /** To insert into the gap. */
  readonly inserts: boolean;
  readonly isWaiting: boolean;
  readonly rows: readonly number[];
}

const LOCKS =
  /^RECORD LOCKS (space id \d+ page no \d+) .* lock[_ ]mode ([SX])(.*)\n((?:(?!RECORD LOCKS|TABLE LOCK|---).*\n)*)/gm;
const ROW = /^Record lock, heap no (\d+)/gm;
/** Behind the last row of a page there is only a gap. */
const BEHIND_LAST = 1;
const IS_CUT = /LOCKS PRINTED FOR THIS TRX: SUPPRESSING/;

/** Which of these transactions keep `asker` waiting; null: the status does not tell. */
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
