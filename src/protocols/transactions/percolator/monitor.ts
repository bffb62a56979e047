import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact, phrase, type Fact } from '../../../checker/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { AuditChecker } from '../common/audit-checker.ts';
import { type Change, initialAmount, type Kind, kindOf } from '../common/bank.ts';
import { AUDITS, FORCED_WRITES, TORN_AUDITS } from '../../kit/shared-metrics.ts';
import { createViolation, ViolationReporter } from '../../kit/violations.ts';
import type { InvariantViolation, MetricValues, MonitorContext } from '../../kit/protocol.ts';
import { type RecordName, ShadowLog } from '../../kit/shadow-log.ts';
import type { PercolatorConfig } from './config.ts';
import { TransactionState } from './transaction-state.ts';
import type { PercolatorMessage } from './messages.ts';
import type { PercolatorObserver } from './observer.ts';
import type { OracleRecord, StoreRecord } from './records.ts';
import { Rows } from './rows.ts';

export const METRICS = {
  'forced-writes': FORCED_WRITES,
  commits: { unit: 'count', description: 'committed transactions' },
  rollbacks: { unit: 'count', description: 'rolled-back transactions' },
  'expired-rollbacks': {
    unit: 'count',
    description: 'transactions that were rolled back because their lock expired',
  },
  'lock-time-mean': { unit: 'us', description: 'mean time for which a row was locked' },
  audits: AUDITS,
  'torn-audits': TORN_AUDITS,
} as const;

/** Because clocks drift, a time to live may elapse in this fraction of its real duration. */
const DRIFT_ALLOWED = 0.9;

/** Identifies a row within a transaction. */
interface LockKey {
  readonly row: string;
  readonly startTs: number;
}

/** A lock that is still held, and the real time in microseconds at which it was taken. */
interface HeldLock extends LockKey {
  readonly sinceUs: number;
}

/** Checks the invariants after every event, using the servers' disk logs and responses. */
export class PercolatorMonitor implements PercolatorObserver {
  readonly #config: PercolatorConfig;
  readonly #servers: readonly NodeId[];
  readonly #reporter: ViolationReporter;
  readonly #nowUs: () => number;
  readonly #audits: AuditChecker;
  readonly #stores = new Map<NodeId, { readonly log: ShadowLog<StoreRecord>; rows: Rows }>();
  #oracle: ShadowLog<OracleRecord> | null = null;
  readonly #transactions = new Map<number, TransactionState>();
  /** For each row, all transactions that have ever locked it. */
  readonly #lockers = new Map<string, TransactionState[]>();
  readonly #heldLocks: HeldLock[] = [];
  #lastTs = 0;
  readonly #counts = { commits: 0, rollbacks: 0, expired: 0 };
  /** Total lock time in microseconds of real time, and the number of locks that it covers. */
  readonly #locked = { sumUs: 0, locks: 0 };

  constructor({ servers, config, nameOf, report, nowUs }: MonitorContext<PercolatorConfig>) {
    this.#servers = servers;
    this.#config = config;
    this.#reporter = new ViolationReporter(report, nameOf);
    this.#nowUs = nowUs;
    this.#audits = new AuditChecker(config.balance, config.stock);
  }

  oracleLog(): ShadowLog<OracleRecord> {
    this.#oracle ??= new ShadowLog<OracleRecord>(({ kind, ts }) => [kind, ts], {});
    return this.#oracle;
  }

  storeLog(node: NodeId): ShadowLog<StoreRecord> {
    const known = this.#stores.get(node);
    if (known !== undefined) return known.log;
    const log = new ShadowLog<StoreRecord>(nameOf, {
      onAppended: (record) => {
        this.#appended(node, record);
      },
      onRecovered: (records) => {
        this.#recovered(node, records);
      },
    });
    this.#stores.set(node, { log, rows: new Rows() });
    return log;
  }

  #appended(node: NodeId, record: StoreRecord): void {
    const { row, startTs } = record;
    if (record.kind === 'rollback') this.#rolledBack(node, record);
    const sinceUs = this.#releaseLock(row, startTs);
    if (record.kind === 'lock') this.#heldLocks.push({ row, startTs, sinceUs: this.#nowUs() });
    else if (sinceUs !== null) {
      this.#locked.sumUs += this.#nowUs() - sinceUs;
      this.#locked.locks += 1;
    }
    const { rows } = this.#stores.get(node)!;
    this.#applyRecord(rows, record);
    if (record.kind === 'write') this.#committed(rows, record);
  }

  /** Removes a held lock and returns the time at which it was taken, or null if there was none. */
  #releaseLock(row: string, startTs: number): number | null {
    const heldLocks = this.#heldLocks;
    for (let i = heldLocks.length - 1; i >= 0; i -= 1) {
      const lock = heldLocks[i]!;
      if (lock.startTs !== startTs || lock.row !== row) continue;
      heldLocks.splice(i, 1);
      return lock.sinceUs;
    }
    return null;
  }

  #lockedUs({ row, startTs }: LockKey): number | undefined {
    return this.#heldLocks.find((lock) => lock.startTs === startTs && lock.row === row)?.sinceUs;
  }

  #getTransaction(startTs: number): TransactionState {
    return getOrCreate(
      this.#transactions,
      startTs,
      () => new TransactionState(this.#transactions.size),
    );
  }

  #lockersOf(row: string): TransactionState[] {
    const known = this.#lockers.get(row);
    if (known !== undefined) return known;
    const lockers: TransactionState[] = [];
    this.#lockers.set(row, lockers);
    return lockers;
  }

  #applyRecord(rows: Rows, record: StoreRecord): void {
    const { row, startTs } = record;
    const transaction = this.#getTransaction(startTs);
    if (record.kind === 'lock') {
      if (transaction.lockOn(row) === null) this.#lockersOf(row).push(transaction);
      transaction.locked(record.lock);
    } else if (record.kind === 'write') transaction.committed(record);
    else transaction.rolledBack(row);
    rows.apply(record);
    const { commits, rollbacks } = transaction;
    if (commits.length > 0 && rollbacks.length > 0)
      this.#violated(
        'one-outcome',
        aboutTransaction(
          String(startTs),
          fact`Transaction ${startTs} is committed at row ${commits[0]!.row} but rolled back at row ${rollbacks[0]!}.`,
        ),
      );
  }

  /**
   * Rebuilds a store's state after a restart. Records that the crash lost are treated as never
   * written.
   */
  #recovered(node: NodeId, records: readonly StoreRecord[]): void {
    const store = this.#stores.get(node)!;
    store.rows.byName.forEach(({ versions, rolledBack }, name) => {
      for (const { startTs } of versions) this.#getTransaction(startTs).forgetCommit(name);
      for (const startTs of rolledBack) this.#getTransaction(startTs).forgetRollback(name);
    });
    store.rows = new Rows();
    for (let i = 0; i < records.length; i += 1) this.#applyRecord(store.rows, records[i]!);
  }

  #rolledBack(node: NodeId, record: StoreRecord & { kind: 'rollback' }): void {
    this.#counts.rollbacks += 1;
    if (!record.expired) return;
    this.#counts.expired += 1;
    const lockedUs = this.#lockedUs(record) ?? 0;
    const ageUs = this.#nowUs() - lockedUs;
    if (ageUs < this.#config.ttlUs * DRIFT_ALLOWED)
      this.#reporter.violated(
        'live-lock-kept',
        [node],
        aboutTransaction(
          String(record.startTs),
          fact`Transaction ${record.startTs} was rolled back as expired ${ageUs / 1_000} ms after it took its primary lock on ${record.row}, but the time to live is ${this.#config.ttlUs / 1_000} ms.`,
        ),
      );
  }

  #committed(rows: Rows, { row, startTs, commitTs }: StoreRecord & { kind: 'write' }): void {
    const { versions } = rows.row(row);
    for (let i = 0; i < versions.length; i += 1) {
      const other = versions[i]!;
      if (other.startTs !== startTs && overlaps(other, startTs, commitTs))
        this.#violated(
          'first-committer-wins',
          aboutTransaction(
            String(startTs),
            fact`Concurrent transactions ${startTs} and ${other.startTs} both committed a change to ${row}.`,
          ),
        );
    }
    const transaction = this.#getTransaction(startTs);
    if (transaction.lockOn(row)?.primary !== row) return;
    this.#counts.commits += 1;
    this.#checkConservation(startTs, transaction);
  }

  /** Checks conservation across all rows of a transaction whose primary has just committed. */
  #checkConservation(startTs: number, { locks }: TransactionState): void {
    let money = 0;
    let goods = 0;
    for (let i = 0; i < locks.length; i += 1) {
      const { row, value } = locks[i]!;
      const more = value - this.#amountAt(row, startTs);
      if (kindOf(row) === 'money') money += more;
      else goods += more;
    }
    if (money !== 0) this.#notConserved(startTs, 'money', money);
    if (goods !== 0) this.#notConserved(startTs, 'goods', goods);
  }

  #notConserved(startTs: number, kind: Kind, surplus: number): void {
    this.#violated(
      'conservation',
      aboutTransaction(
        String(startTs),
        fact`Transaction ${startTs} ${surplus > 0 ? fact`created` : fact`destroyed`} ${Math.abs(surplus)} units of ${phrase(kind)}.`,
      ),
    );
  }

  /**
   * Returns a row's amount at a timestamp, including transactions that have committed only their
   * primary.
   */
  #amountAt(row: string, ts: number): number {
    const lockers = this.#lockersOf(row);
    let amount = initialAmount(row, this.#config.balance, this.#config.stock);
    let latestTs = 0;
    let latestOrder = 0;
    for (let i = 0; i < lockers.length; i += 1) {
      const transaction = lockers[i]!;
      const { primary, value } = transaction.lockOn(row)!;
      const commitTs = transaction.commitTsAt(primary);
      // A buggy oracle can issue a timestamp twice. The earlier transaction then wins.
      const isLater =
        commitTs > latestTs || (commitTs === latestTs && transaction.order < latestOrder);
      if (!isLater || commitTs > ts) continue;
      amount = value;
      latestTs = commitTs;
      latestOrder = transaction.order;
    }
    return amount;
  }

  replying(from: NodeId, message: PercolatorMessage): void {
    const { type } = message;
    if (type === 'TsReply') this.#checkTimestamp(from, message.ts);
    else if (type === 'PrewriteReply' && message.status === 'ok') {
      if (!this.#isDurable(from, 'lock', message.row, message.startTs))
        this.#mustBeDurable(from, type, 'write', message.row, message.startTs);
    } else if (type === 'CommitReply' && message.status === 'ok')
      this.#mustBeDurable(from, type, 'write', message.row, message.startTs);
    else if (type === 'StatusReply' && message.status !== 'alive') {
      const kind = message.status === 'committed' ? 'write' : 'rollback';
      this.#mustBeDurable(from, type, kind, message.primary, message.startTs);
    }
  }

  #checkTimestamp(from: NodeId, ts: number): void {
    if (ts <= this.#lastTs)
      this.#reporter.violated(
        'timestamps-grow',
        [from],
        fact`${this.#reporter.name(from)} issued timestamp ${ts} after ${this.#lastTs}.`,
      );
    this.#lastTs = Math.max(this.#lastTs, ts);
  }

  #isDurable(node: NodeId, kind: StoreRecord['kind'], row: string, startTs: number): boolean {
    return this.#stores.get(node)?.log.isDurable(row, recordNumber(kind, startTs)) === true;
  }

  #mustBeDurable(
    from: NodeId,
    type: string,
    kind: StoreRecord['kind'],
    row: string,
    startTs: number,
  ): void {
    if (this.#isDurable(from, kind, row, startTs)) return;
    const lockName = `${row}@${startTs}`;
    this.#reporter.violated(
      'persist-before-send',
      [from],
      aboutTransaction(
        String(startTs),
        fact`${this.#reporter.name(from)} sent ${type} for ${lockName} before syncing the record to disk.`,
      ),
    );
  }

  changing(changes: readonly Change[]): void {
    this.#audits.touches(changes);
  }

  audited(amounts: Readonly<Record<string, number>>): void {
    const surplus = this.#audits.audited(amounts);
    if (surplus !== null && (surplus.money !== 0 || surplus.goods !== 0))
      this.#violated(
        'audits-add-up',
        fact`A snapshot read does not balance: money is off by ${surplus.money} and goods by ${surplus.goods}.`,
      );
  }

  measure(): MetricValues<typeof METRICS> {
    const logs = [...this.#stores.values()].map(({ log }) => log.forces);
    const heldLocks = [...this.#stores.values()]
      .flatMap(({ rows }) => [...rows.byName.values()])
      .flatMap(({ lock }) => (lock === null ? [] : [this.#lockedUs(lock)]))
      .filter((sinceUs) => sinceUs !== undefined);
    const lockedUs = heldLocks.reduce(
      (sum, sinceUs) => sum + this.#nowUs() - sinceUs,
      this.#locked.sumUs,
    );
    return {
      'forced-writes': logs.reduce((sum, forces) => sum + forces, this.#oracle?.forces ?? 0),
      commits: this.#counts.commits,
      rollbacks: this.#counts.rollbacks,
      'expired-rollbacks': this.#counts.expired,
      'lock-time-mean': Math.round(lockedUs / Math.max(1, this.#locked.locks + heldLocks.length)),
      audits: this.#audits.audits,
      'torn-audits': this.#audits.torn,
    };
  }

  unfinished(): readonly InvariantViolation[] {
    for (const [node, { rows }] of this.#stores)
      for (const { lock } of rows.byName.values())
        if (lock !== null)
          return [
            createViolation(
              'resolved-in-the-end',
              [node],
              aboutTransaction(
                String(lock.startTs),
                fact`Row ${lock.row} is still locked by transaction ${lock.startTs}.`,
              ),
              [fact`Its primary row is ${lock.primary}.`],
            ),
          ];
    return [];
  }

  #violated(invariant: string, message: Fact): void {
    this.#reporter.violated(invariant, this.#servers, message);
  }
}

/** Identifies a record by its row and a number, which avoids building a string. */
function nameOf({ kind, row, startTs }: StoreRecord): RecordName {
  return [row, recordNumber(kind, startTs)];
}

/** Numbers a record. A transaction has at most three records per row, one of each kind. */
function recordNumber(kind: StoreRecord['kind'], startTs: number): number {
  return 3 * startTs + (kind === 'lock' ? 0 : kind === 'write' ? 1 : 2);
}

function overlaps(
  other: { readonly startTs: number; readonly commitTs: number },
  startTs: number,
  commitTs: number,
): boolean {
  return other.startTs < commitTs && other.commitTs > startTs;
}
