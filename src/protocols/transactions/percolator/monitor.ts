import type { NodeId } from '../../../sim/engine/env.ts';
import { fact, type Fact } from '../../../checker/verdict/fact.ts';
import { AuditWatch } from '../common/audit-watch.ts';
import { type Change, initialAmount, type Kind, kindOf } from '../common/bank.ts';
import { AUDITS, FORCED_WRITES, TORN_AUDITS } from '../../kit/shared-metrics.ts';
import { broken, Judge } from '../../kit/judge.ts';
import type { InvariantViolation, MetricValues, ReportViolation } from '../../kit/protocol.ts';
import { type RecordName, ShadowLog } from '../../kit/shadow-log.ts';
import type { PercolatorConfig } from './config.ts';
import { Fate } from './fate.ts';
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
interface Place {
  readonly row: string;
  readonly startTs: number;
}

/** A lock that is still held, and the real time in microseconds at which it was taken. */
interface Standing extends Place {
  readonly sinceUs: number;
}

/** Checks the invariants after every event, using the servers' disk logs and responses. */
export class PercolatorMonitor implements PercolatorObserver {
  readonly #config: PercolatorConfig;
  readonly #servers: readonly NodeId[];
  readonly #judge: Judge;
  readonly #nowUs: () => number;
  readonly #audits: AuditWatch;
  readonly #stores = new Map<NodeId, { readonly log: ShadowLog<StoreRecord>; rows: Rows }>();
  #oracle: ShadowLog<OracleRecord> | null = null;
  readonly #fates = new Map<number, Fate>();
  /** For each row, all transactions that have ever locked it. */
  readonly #lockers = new Map<string, Fate[]>();
  readonly #standing: Standing[] = [];
  #lastTs = 0;
  readonly #counts = { commits: 0, rollbacks: 0, expired: 0 };
  /** Total lock time in microseconds of real time, and the number of locks that it covers. */
  readonly #locked = { sumUs: 0, locks: 0 };

  constructor(
    servers: readonly NodeId[],
    config: PercolatorConfig,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
    nowUs: () => number,
  ) {
    this.#servers = servers;
    this.#config = config;
    this.#judge = new Judge(report, nameOf);
    this.#nowUs = nowUs;
    this.#audits = new AuditWatch(config.balance, config.stock);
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
    const sinceUs = this.#takeStanding(row, startTs);
    if (record.kind === 'lock') this.#standing.push({ row, startTs, sinceUs: this.#nowUs() });
    else if (sinceUs !== null) {
      this.#locked.sumUs += this.#nowUs() - sinceUs;
      this.#locked.locks += 1;
    }
    const { rows } = this.#stores.get(node)!;
    this.#did(rows, record);
    if (record.kind === 'write') this.#committed(rows, record);
  }

  /** Removes a held lock and returns the time at which it was taken, or null if there was none. */
  #takeStanding(row: string, startTs: number): number | null {
    const standing = this.#standing;
    for (let at = standing.length - 1; at >= 0; at -= 1) {
      const lock = standing[at]!;
      if (lock.startTs !== startTs || lock.row !== row) continue;
      standing.splice(at, 1);
      return lock.sinceUs;
    }
    return null;
  }

  #lockedUs({ row, startTs }: Place): number | undefined {
    return this.#standing.find((lock) => lock.startTs === startTs && lock.row === row)?.sinceUs;
  }

  #fate(startTs: number): Fate {
    const known = this.#fates.get(startTs);
    if (known !== undefined) return known;
    const fate = new Fate(this.#fates.size);
    this.#fates.set(startTs, fate);
    return fate;
  }

  #lockersOf(row: string): Fate[] {
    const known = this.#lockers.get(row);
    if (known !== undefined) return known;
    const lockers: Fate[] = [];
    this.#lockers.set(row, lockers);
    return lockers;
  }

  #did(rows: Rows, record: StoreRecord): void {
    const { row, startTs } = record;
    const fate = this.#fate(startTs);
    if (record.kind === 'lock') {
      if (fate.lockOn(row) === null) this.#lockersOf(row).push(fate);
      fate.locked(record.lock);
    } else if (record.kind === 'write') fate.committed(record);
    else fate.rolledBack(row);
    rows.apply(record);
    const { commits, rollbacks } = fate;
    if (commits.length > 0 && rollbacks.length > 0)
      this.#violated(
        'one-outcome',
        fact`Transaction ${startTs} is committed at row ${commits[0]!.row} but rolled back at row ${rollbacks[0]!}.`,
      );
  }

  /**
   * Rebuilds a store's state after a restart. Records that the crash lost are treated as never
   * written.
   */
  #recovered(node: NodeId, records: readonly StoreRecord[]): void {
    const store = this.#stores.get(node)!;
    store.rows.byName.forEach(({ versions, rolledBack }, name) => {
      for (const { startTs } of versions) this.#fate(startTs).forgetCommit(name);
      for (const startTs of rolledBack) this.#fate(startTs).forgetRollback(name);
    });
    store.rows = new Rows();
    for (let at = 0; at < records.length; at += 1) this.#did(store.rows, records[at]!);
  }

  #rolledBack(node: NodeId, record: StoreRecord & { kind: 'rollback' }): void {
    this.#counts.rollbacks += 1;
    if (!record.expired) return;
    this.#counts.expired += 1;
    const lockedUs = this.#lockedUs(record) ?? 0;
    const ageUs = this.#nowUs() - lockedUs;
    if (ageUs < this.#config.ttlUs * DRIFT_ALLOWED)
      this.#judge.violated(
        'live-lock-kept',
        [node],
        fact`Transaction ${record.startTs} was rolled back as expired ${ageUs / 1_000} ms after it took its primary lock on ${record.row}, but the time to live is ${this.#config.ttlUs / 1_000} ms.`,
      );
  }

  #committed(rows: Rows, { row, startTs, commitTs }: StoreRecord & { kind: 'write' }): void {
    const { versions } = rows.row(row);
    for (let at = 0; at < versions.length; at += 1) {
      const other = versions[at]!;
      if (other.startTs !== startTs && overlaps(other, startTs, commitTs))
        this.#violated(
          'first-committer-wins',
          fact`Concurrent transactions ${startTs} and ${other.startTs} both committed a change to ${row}.`,
        );
    }
    const fate = this.#fate(startTs);
    if (fate.lockOn(row)?.primary !== row) return;
    this.#counts.commits += 1;
    this.#weigh(startTs, fate);
  }

  /** Checks conservation across all rows of a transaction whose primary has just committed. */
  #weigh(startTs: number, { locks }: Fate): void {
    let money = 0;
    let goods = 0;
    for (let at = 0; at < locks.length; at += 1) {
      const { row, value } = locks[at]!;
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
      fact`Transaction ${startTs} ${surplus > 0 ? 'created' : 'destroyed'} ${Math.abs(surplus)} units of ${kind}.`,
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
    for (let at = 0; at < lockers.length; at += 1) {
      const fate = lockers[at]!;
      const { primary, value } = fate.lockOn(row)!;
      const commitTs = fate.commitTsAt(primary);
      // A buggy oracle can issue a timestamp twice. The earlier transaction then wins.
      const isLater = commitTs > latestTs || (commitTs === latestTs && fate.order < latestOrder);
      if (!isLater || commitTs > ts) continue;
      amount = value;
      latestTs = commitTs;
      latestOrder = fate.order;
    }
    return amount;
  }

  replying(from: NodeId, message: PercolatorMessage): void {
    const { type } = message;
    if (type === 'TsReply') this.#givesOut(from, message.ts);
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

  #givesOut(from: NodeId, ts: number): void {
    if (ts <= this.#lastTs)
      this.#judge.violated(
        'timestamps-grow',
        [from],
        fact`${this.#judge.name(from)} issued timestamp ${ts} after ${this.#lastTs}.`,
      );
    this.#lastTs = Math.max(this.#lastTs, ts);
  }

  #isDurable(node: NodeId, kind: StoreRecord['kind'], row: string, startTs: number): boolean {
    return this.#stores.get(node)?.log.isDurable(row, numberOf(kind, startTs)) === true;
  }

  #mustBeDurable(
    from: NodeId,
    type: string,
    kind: StoreRecord['kind'],
    row: string,
    startTs: number,
  ): void {
    if (this.#isDurable(from, kind, row, startTs)) return;
    const place = `${row}@${startTs}`;
    this.#judge.violated(
      'durable-before-talk',
      [from],
      fact`${this.#judge.name(from)} sent ${type} for ${place} before syncing the record to disk.`,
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
    const standing = [...this.#stores.values()]
      .flatMap(({ rows }) => [...rows.byName.values()])
      .flatMap(({ lock }) => (lock === null ? [] : [this.#lockedUs(lock)]))
      .filter((sinceUs) => sinceUs !== undefined);
    const lockedUs = standing.reduce(
      (sum, sinceUs) => sum + this.#nowUs() - sinceUs,
      this.#locked.sumUs,
    );
    return {
      'forced-writes': logs.reduce((sum, forces) => sum + forces, this.#oracle?.forces ?? 0),
      commits: this.#counts.commits,
      rollbacks: this.#counts.rollbacks,
      'expired-rollbacks': this.#counts.expired,
      'lock-time-mean': Math.round(lockedUs / Math.max(1, this.#locked.locks + standing.length)),
      audits: this.#audits.audits,
      'torn-audits': this.#audits.torn,
    };
  }

  unfinished(): readonly InvariantViolation[] {
    for (const [node, { rows }] of this.#stores)
      for (const { lock } of rows.byName.values())
        if (lock !== null)
          return [
            broken(
              'resolved-in-the-end',
              [node],
              fact`Row ${lock.row} is still locked by transaction ${lock.startTs}.`,
              [fact`Its primary row is ${lock.primary}.`],
            ),
          ];
    return [];
  }

  #violated(invariant: string, sentence: Fact): void {
    this.#judge.violated(invariant, this.#servers, sentence);
  }
}

/** Identifies a record by its row and a number, which avoids building a string. */
function nameOf({ kind, row, startTs }: StoreRecord): RecordName {
  return [row, numberOf(kind, startTs)];
}

/** Numbers a record. A transaction has at most three records per row, one of each kind. */
function numberOf(kind: StoreRecord['kind'], startTs: number): number {
  return 3 * startTs + (kind === 'lock' ? 0 : kind === 'write' ? 1 : 2);
}

function overlaps(
  other: { readonly startTs: number; readonly commitTs: number },
  startTs: number,
  commitTs: number,
): boolean {
  return other.startTs < commitTs && other.commitTs > startTs;
}
