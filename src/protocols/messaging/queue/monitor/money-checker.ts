import { aboutTransaction } from '../../../kit/violation-subject.ts';
import type { Exemption } from '../../../kit/exemption.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact, phrase, type Fact } from '../../../../checker/index.ts';
import { getOrCreate } from '../../../../util/index.ts';
import { addTo, type Kind, type Sums } from '../../../transactions/common/bank.ts';
import {
  createViolation,
  withBrokenAssumption,
  type ViolationReporter,
} from '../../../kit/violations.ts';
import type { InvariantViolation } from '../../../kit/protocol.ts';
import type { Credit } from '../messages.ts';
import type { Drift } from '../observer.ts';
import type { ProducerRecord } from '../records.ts';
import type { Roles } from '../roles.ts';
import type { FlushLosses } from './flush-losses.ts';

/** Ghost state for one transfer: where its money is. */
interface Ghost {
  readonly key: string;
  /** The order in which the key was first seen. */
  readonly number: number;
  /** The producer that last wrote a record for the key. */
  producer: NodeId | null;
  credit: Credit;
  /** The changes that A has debited and B has not yet credited. */
  inFlight: Credit | null;
  /** True if the transfer is committed, and neither processed by all groups nor given up. */
  isOwed: boolean;
  debits: number;
  /** The number of receipts that A has recorded. */
  receipts: number;
  reversals: number;
  /** The number of times that each consumer group has applied the transfer. */
  readonly credits: number[];
  alarmed: boolean;
  /** True if the client was told that the transfer failed. */
  rejected: boolean;
  /** The true times in µs of the durable debit and of B's first credit. */
  committedUs: number | null;
  creditedUs: number | null;
}

interface CachedViolations {
  readonly key: string;
  readonly isMessage: boolean;
  readonly violations: readonly InvariantViolation[];
}

/**
 * Checks that each key is debited once at A and applied once by each group, and that money and
 * goods are conserved.
 */
export class MoneyChecker {
  /** The longest time from A's commit to B's effect, in µs. */
  #windowMaxUs = 0;
  readonly #reporter: ViolationReporter;
  readonly #servers: readonly NodeId[];
  readonly #roles: Roles;
  readonly #nowUs: () => number;
  readonly #ghosts = new Map<string, Ghost>();
  readonly #owed = new Set<Ghost>();
  /** The total change of each node's accounts from their initial values. */
  readonly #drifts = new Map<NodeId, Sums>();
  /** The sum of those changes and of the transfers in flight, which must be 0. */
  readonly #surplus: Sums = { money: 0, goods: 0 };
  /**
   * Caches the result of `unfinished`, which is polled often during a pause. Any change resets it.
   */
  #cachedViolations: CachedViolations | null = null;

  constructor(
    reporter: ViolationReporter,
    servers: readonly NodeId[],
    roles: Roles,
    nowUs: () => number,
  ) {
    this.#reporter = reporter;
    this.#servers = servers;
    this.#roles = roles;
    this.#nowUs = nowUs;
  }

  #ghost(key: string): Ghost {
    return getOrCreate(this.#ghosts, key, () => ({
      key,
      number: this.#ghosts.size,
      producer: null,
      credit: [],
      inFlight: null,
      isOwed: false,
      debits: 0,
      receipts: 0,
      reversals: 0,
      credits: Array.from({ length: this.#roles.consumers.length }, () => 0),
      alarmed: false,
      rejected: false,
      committedUs: null,
      creditedUs: null,
    }));
  }

  /** Updates the derived state. Call this after every change to `ghost`. */
  #update(ghost: Ghost): void {
    const { debits, reversals, credits, alarmed, committedUs } = ghost;
    const isInFlight = debits === 1 && reversals === 0 && credits[0] === 0;
    const isOwed = committedUs !== null && reversals === 0 && !alarmed && credits.includes(0);
    const inFlight = isInFlight ? ghost.credit : null;
    if (inFlight !== ghost.inFlight) {
      this.#count(ghost.inFlight, -1);
      this.#count(inFlight, 1);
      ghost.inFlight = inFlight;
    }
    if (isOwed && !ghost.isOwed) this.#owed.add(ghost);
    else if (ghost.isOwed && !isOwed) this.#owed.delete(ghost);
    ghost.isOwed = isOwed;
    this.#cachedViolations = null;
  }

  #count(credit: Credit | null, times: 1 | -1): void {
    if (credit !== null)
      for (const { account, delta } of credit) addTo(this.#surplus, account, times * delta);
  }

  producerAppended(node: NodeId, record: ProducerRecord): void {
    const ghost = this.#ghost(record.key);
    if (record.kind === 'debit') {
      ghost.producer = node;
      ghost.credit = record.credit;
      ghost.debits += 1;
      if (ghost.debits > 1)
        this.#violated(
          'effectively-once',
          aboutTransaction(record.key, fact`A debited ${record.key} ${ghost.debits} times.`),
        );
      this.#checkRejection(ghost);
    } else if (record.kind === 'reversed') ghost.reversals += 1;
    else if (record.kind === 'receipt') {
      ghost.producer = node;
      ghost.receipts += 1;
      if (ghost.receipts > 1)
        this.#violated(
          'one-receipt',
          aboutTransaction(
            record.key,
            fact`A recorded ${ghost.receipts} receipts for ${record.key}.`,
          ),
        );
    }
    this.#update(ghost);
  }

  /**
   * The longest time from A's commit to B's effect, in µs. A pending transfer counts until now,
   * unless it was given up.
   */
  get windowMaxUs(): number {
    let longestUs = this.#windowMaxUs;
    for (const { committedUs, creditedUs, reversals, alarmed } of this.#ghosts.values())
      if (committedUs !== null && creditedUs === null && reversals === 0 && !alarmed)
        longestUs = Math.max(longestUs, this.#nowUs() - committedUs);
    return longestUs;
  }

  debitDurable(key: string): void {
    const ghost = this.#ghost(key);
    ghost.committedUs ??= this.#nowUs();
    this.#update(ghost);
  }

  /** Called when a producer has recovered. Records that are no longer in its log do not count. */
  producerRecovered(node: NodeId, records: readonly ProducerRecord[]): void {
    for (const ghost of this.#ghosts.values()) {
      if (ghost.producer !== node) continue;
      ghost.debits = 0;
      ghost.reversals = 0;
      ghost.receipts = 0;
      this.#update(ghost);
    }
    for (const record of records) this.producerAppended(node, record);
  }

  credited(group: number, key: string): void {
    const ghost = this.#ghost(key);
    ghost.credits[group]! += 1;
    this.#update(ghost);
    if (group === 0 && ghost.creditedUs === null && ghost.committedUs !== null) {
      ghost.creditedUs = this.#nowUs();
      this.#windowMaxUs = Math.max(this.#windowMaxUs, ghost.creditedUs - ghost.committedUs);
    }
    if (ghost.credits[group]! > 1)
      this.#violated(
        'effectively-once',
        aboutTransaction(
          key,
          fact`${this.#reporter.name(this.#roles.consumers[group]!)} applied ${key} ${ghost.credits[group]!} times.`,
        ),
      );
  }

  consumerRecovered(group: number, keys: readonly string[]): void {
    for (const ghost of this.#ghosts.values()) {
      ghost.credits[group] = 0;
      this.#update(ghost);
    }
    for (const key of keys) this.credited(group, key);
  }

  rejected(key: string): void {
    const ghost = this.#ghost(key);
    ghost.rejected = true;
    this.#checkRejection(ghost);
  }

  #checkRejection({ key, rejected, debits, reversals }: Ghost): void {
    if (rejected && debits > reversals)
      this.#violated(
        'no-means-no',
        aboutTransaction(key, fact`the client was told that ${key} failed, but A has debited it.`),
      );
  }

  alarmed(key: string): void {
    const ghost = this.#ghost(key);
    ghost.alarmed = true;
    this.#update(ghost);
  }

  /** Checks that debits at A = credits at B + transfers in flight + reversals. */
  amounts(node: NodeId, drift: Drift): void {
    const { producers, consumers } = this.#roles;
    if (!producers.includes(node) && node !== consumers[0]) return;
    const totals: Sums = { money: 0, goods: 0 };
    drift.forEach((amount, account) => {
      addTo(totals, account, amount);
    });
    const before = this.#drifts.get(node);
    this.#drifts.set(node, totals);
    const surplus = this.#surplus;
    surplus.money += totals.money - (before?.money ?? 0);
    surplus.goods += totals.goods - (before?.goods ?? 0);
    if (this.#drifts.size <= producers.length) return;
    if (surplus.money !== 0) this.#unbalanced('money', surplus.money);
    if (surplus.goods !== 0) this.#unbalanced('goods', surplus.goods);
  }

  #unbalanced(kind: Kind, surplus: number): void {
    this.#violated(
      'conservation',
      fact`${Math.abs(surplus)} units of ${phrase(kind)} were ${surplus > 0 ? fact`created` : fact`lost`}: debits do not equal credits plus reversals plus transfers in flight.`,
    );
  }

  /**
   * Reports a committed debit that has not taken effect, been reversed or raised an alert.
   * `messages` holds the keys that the broker has queued.
   */
  unfinished(
    lost: 'no-loss' | 'every-row-sent',
    messages: ReadonlySet<string>,
    losses: FlushLosses | null,
  ): readonly InvariantViolation[] {
    if (this.#owed.size === 0) return [];
    if (
      losses !== null ||
      this.#cachedViolations === null ||
      this.#cachedViolations.isMessage !== messages.has(this.#cachedViolations.key)
    )
      this.#cachedViolations = this.#createViolations(lost, messages, losses);
    return this.#cachedViolations.violations;
  }

  countBacklog(): number {
    return this.#owed.size;
  }

  /** Creates the violation for the oldest such key. An excused one comes last. */
  #createViolations(
    lost: string,
    messages: ReadonlySet<string>,
    losses: FlushLosses | null,
  ): CachedViolations {
    const explain = (owed: string): Exemption | null =>
      messages.has(owed) ? null : (losses?.explain(owed) ?? null);
    const unexplained = [...this.#owed].filter((ghost) => explain(ghost.key) === null);
    const candidates = unexplained.length > 0 ? unexplained : [...this.#owed];
    const { key, credit, credits } = candidates.reduce((a, b) => (b.number < a.number ? b : a));
    const isMessage = messages.has(key);
    const text = credit.map(({ account, delta }) => fact`${delta} of ${account}`);
    const consumer = this.#reporter.name(this.#roles.consumers[credits.indexOf(0)]!);
    const violation = createViolation(
      isMessage ? 'consumed-in-the-end' : lost,
      this.#servers,
      aboutTransaction(
        key,
        fact`A committed ${key}, but ${consumer} never applied its ${text}, and no alert was raised.`,
      ),
    );
    return { key, isMessage, violations: [withBrokenAssumption(explain(key), violation)] };
  }

  #violated(invariant: string, message: Fact): void {
    this.#reporter.violated(invariant, this.#servers, message);
  }
}
