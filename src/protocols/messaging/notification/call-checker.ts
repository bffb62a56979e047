import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact as say, type FactOrText } from '../../../checker/index.ts';
import { getOrCreate, type Parameter } from '../../../util/index.ts';
import type { ViolationReporter } from '../../kit/violations.ts';
import type { ShadowLog } from '../../kit/shadow-log.ts';
import type { NotificationConfig } from './config.ts';
import { nameOf, type Call, type Fact } from './messages.ts';
import type { TableRecord } from './records.ts';
import { minSpacingUs, maxPauseUs } from './schedule.ts';

/** The window of the `peak-calls` metric. */
const PEAK_US = 100_000;

/** The observed calls for one fact. */
interface CallHistory {
  calls: number;
  lastCallUs: number;
  acked: boolean;
  alarmed: boolean;
  /** The notifier that made each attempt, indexed from 0. */
  readonly senders: NodeId[];
}

/** A row that has neither succeeded nor failed. */
interface OpenRow {
  readonly name: string;
  attempts: number;
  /** True while the attempt is counted but not yet sent, because its record is being fsynced. */
  begun: boolean;
  /** The time since which the row has been seen waiting, on the clock of the table's owner. */
  waitingSinceUs: number | null;
}

/**
 * Checks the timing, the number and the senders of calls, using the sent messages and the table's
 * log.
 */
export class CallChecker {
  readonly #config: NotificationConfig;
  readonly #reporter: ViolationReporter;
  readonly #servers: readonly NodeId[];
  readonly #table: ShadowLog<TableRecord>;
  readonly #histories = new Map<string, CallHistory>();
  readonly #open = new Map<string, OpenRow>();
  /** The last claimed attempt of each row. */
  readonly #claimed = new Map<string, number>();
  readonly #recentUs: number[] = [];
  calls = 0;
  /** The maximum number of calls within 100 ms. */
  peak = 0;

  constructor(
    config: NotificationConfig,
    reporter: ViolationReporter,
    servers: readonly NodeId[],
    table: ShadowLog<TableRecord>,
  ) {
    this.#config = config;
    this.#reporter = reporter;
    this.#servers = servers;
    this.#table = table;
  }

  /** Called when a record is appended to the table's log. */
  written(record: TableRecord): void {
    const name = nameOf(record);
    if (record.kind === 'attempt') this.#claimed.set(name, (this.#claimed.get(name) ?? 0) + 1);
    if (record.kind === 'success' || record.kind === 'failed') this.#open.delete(name);
    if (record.kind === 'pending')
      this.#open.set(name, { name, attempts: 0, begun: false, waitingSinceUs: null });
    const row = this.#open.get(name);
    if (row === undefined) return;
    row.waitingSinceUs = null;
    if (record.kind !== 'attempt') return;
    row.attempts += 1;
    row.begun = this.#config.storage === 'db';
  }

  /** Called when the table's owner has recovered these records. */
  recovered(records: readonly TableRecord[]): void {
    this.#open.clear();
    this.#claimed.clear();
    for (const record of records) this.written(record);
    for (const row of this.#open.values()) row.begun = false;
  }

  /**
   * Checks that no due row is skipped. A row must be retried at the first poll after its backoff,
   * plus the lease if its notifier may have crashed. Time is measured between polls on the clock of
   * the table's owner, so that the owner's own downtime does not count.
   */
  polled(clockUs: number): void {
    for (const row of this.#open.values()) {
      if (row.begun || row.attempts >= this.#config.scheduleUs.length) continue;
      row.waitingSinceUs ??= clockUs;
      const waitedUs = clockUs - row.waitingSinceUs;
      if (waitedUs <= this.#maxWaitUs(row)) continue;
      this.#violated(
        'none-held-up',
        aboutTransaction(
          row.name,
          say`The notification ${row.name} has waited ${waitedUs / 1_000} ms for call ${row.attempts + 1} and was skipped.`,
        ),
        [
          say`The schedule allows a delay of at most ${maxPauseUs(this.#config, row.attempts) / 1_000} ms.`,
        ],
      );
    }
  }

  #maxWaitUs({ attempts }: OpenRow): number {
    const { storage, claimLeaseUs } = this.#config;
    const leaseUs = storage === 'shared' ? claimLeaseUs : 0;
    return maxPauseUs(this.#config, attempts) + leaseUs;
  }

  called(from: NodeId, call: Call, nowUs: number): void {
    this.calls += 1;
    while (this.#recentUs.length > 0 && this.#recentUs[0]! <= nowUs - PEAK_US)
      this.#recentUs.shift();
    this.#recentUs.push(nowUs);
    this.peak = Math.max(this.peak, this.#recentUs.length);
    const history = this.#getHistory(call);
    // A crash loses in-memory rows and their schedule, so only durable rows are checked.
    if (this.#config.storage !== 'memory') {
      this.#checkSchedule(call, history, nowUs);
      this.#checkSender(from, call, history);
    }
    history.calls += 1;
    history.lastCallUs = nowUs;
    const row = this.#open.get(nameOf(call));
    if (row === undefined) return;
    row.attempts = Math.max(row.attempts, call.attempt);
    row.begun = false;
    row.waitingSinceUs = null;
  }

  #checkSchedule(call: Call, { calls, lastCallUs }: CallHistory, nowUs: number): void {
    const { scheduleUs } = this.#config;
    const spacingUs = nowUs - lastCallUs;
    const minUs = minSpacingUs(this.#config, call.attempt - 1);
    if (calls >= scheduleUs.length)
      this.#violated(
        'schedule-kept',
        aboutTransaction(
          nameOf(call),
          say`${nameOf(call)} was sent ${calls + 1} times; the schedule has ${scheduleUs.length} attempts.`,
        ),
      );
    else if (calls > 0 && spacingUs < minUs)
      this.#violated(
        'schedule-kept',
        aboutTransaction(
          nameOf(call),
          say`${nameOf(call)} was retried after ${spacingUs / 1_000} ms; the scheduled delay is ${(scheduleUs[call.attempt - 1] ?? 0) / 1_000} ms, or at least ${minUs / 1_000} ms with jitter and clock drift.`,
        ),
      );
  }

  /**
   * Reports only the most specific violation: a duplicate sender, a stale claim, or a call after
   * success.
   */
  #checkSender(from: NodeId, call: Call, { senders }: CallHistory): void {
    const { attempt } = call;
    const sender = senders[attempt - 1];
    const name = nameOf(call);
    const claimed = this.#claimed.get(name) ?? 0;
    const history = (): Parameter =>
      say`${this.#reporter.name(from)} made attempt ${attempt} of ${name}`;
    if (sender !== undefined && sender !== from)
      this.#violated(
        'one-sender-per-attempt',
        aboutTransaction(
          name,
          say`${history()}, which ${this.#reporter.name(sender)} had already made.`,
        ),
      );
    else if (claimed > attempt && this.#config.storage === 'shared')
      this.#violated(
        'one-sender-per-attempt',
        aboutTransaction(
          name,
          say`${history()}, although attempt ${claimed} had already been claimed.`,
        ),
      );
    else if (this.#table.isDurable('success', name))
      this.#violated(
        'success-is-final',
        aboutTransaction(name, say`${history()}, although the table records it as delivered.`),
      );
    senders[attempt - 1] = from;
  }

  acked(fact: Fact): void {
    this.#getHistory(fact).acked = true;
  }

  succeeded(fact: Fact): void {
    if (!this.#getHistory(fact).acked)
      this.#violated(
        'success-is-acknowledged',
        aboutTransaction(
          nameOf(fact),
          say`${nameOf(fact)} is recorded as delivered, but B never acknowledged it.`,
        ),
      );
  }

  alarmed(fact: Fact): void {
    this.#getHistory(fact).alarmed = true;
  }

  isAlarmed(fact: Pick<Fact, 'key' | 'version'>): boolean {
    return this.#histories.get(nameOf(fact))?.alarmed ?? false;
  }

  #getHistory(fact: Pick<Fact, 'key' | 'version'>): CallHistory {
    const name = nameOf(fact);
    return getOrCreate(this.#histories, name, () => ({
      calls: 0,
      lastCallUs: 0,
      acked: false,
      alarmed: false,
      senders: [],
    }));
  }

  #violated(invariant: string, message: FactOrText, evidence: readonly FactOrText[] = []): void {
    this.#reporter.violated(invariant, this.#servers, message, evidence);
  }
}
