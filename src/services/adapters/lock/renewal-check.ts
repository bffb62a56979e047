import { loadLocks } from '../../../protocols/catalogue.ts';
import {
  aboutLock,
  createViolation,
  type InvariantDefinition,
  type InvariantViolation,
  type MonitorContext,
} from '../../../protocols/index.ts';
import { fact, type Fact } from '../../../util/index.ts';
import type { Leases } from '../../servers/index.ts';
import type { Hold } from './hold.ts';

export const RENEWAL_INVARIANT: InvariantDefinition = {
  name: 'holder-keeps-lock',
  statement: 'If a library renews its locks, a holder that nothing disturbs keeps its lock.',
  source: 'Gray & Cheriton 1989, Leases',
};

/** The longest harmless delay of a message. A renewal on a new connection takes four of them. */
const MAX_DELAY_TIMEOUTS = 1 / 20;
/** No fixed lease lasts this long. */
const RENEWED_TIMEOUTS = 2.5;

export class RenewalCheck {
  readonly #context: MonitorContext;
  readonly #leases: Leases;
  readonly #timeoutUs: number;
  readonly #declared: boolean | undefined;
  /** The evidence that the library renews, or null if there is none yet. */
  #evidence: Fact | null;
  /** A loss from before the first evidence. */
  #reportLoss: ((evidence: Fact) => InvariantViolation) | null = null;
  /** The times at which a message was delayed by more than the harmless amount. */
  readonly #delaysUs: number[] = [];
  #isExercised = false;

  /** @param renews The option `adapter.renews`. */
  constructor(context: MonitorContext, leases: Leases, timeoutUs: number, renews?: boolean) {
    this.#context = context;
    this.#leases = leases;
    this.#timeoutUs = timeoutUs;
    this.#declared = renews;
    this.#evidence = renews === true ? fact`adapter.renews says that it is renewed.` : null;
  }

  get renews(): boolean {
    return this.#evidence !== null;
  }

  onDelay(delayUs: number): void {
    if (delayUs > MAX_DELAY_TIMEOUTS * this.#timeoutUs) this.#delaysUs.push(this.#context.nowUs());
  }

  /**
   * Call this each time that a holder wakes. A waiter may extend a key too, and so may its late
   * request. A fault that starts once the holder is alone cannot make such a request late.
   * @param aloneSinceUs Since when it has worked without another caller for its key in its process.
   */
  onPoll(hold: Hold, aloneSinceUs: number): void {
    if (this.renews) return;
    const renewed = hold.leases.find(({ renewedUs }) => (renewedUs ?? 0) > aloneSinceUs);
    if (renewed !== undefined && this.#isHealthy(hold, aloneSinceUs))
      this.#learn(fact`The library renews its locks: it extended ${renewed.name}`);
  }

  /** Call this each time that a holder finds no reason to stop. */
  onBelief(hold: Hold): void {
    const { leases, startUs, hasIsHeld } = hold;
    const heldUs = this.#context.nowUs() - startUs;
    if (leases.length > 0 && leases.every((lease) => this.#leases.findEnd(lease) === 'expired'))
      this.onLoss(hold, fact`The server let ${leases[0]!.name} expire.`);
    if (heldUs < RENEWED_TIMEOUTS * this.#timeoutUs || !this.#isHealthy(hold)) return;
    if (hasIsHeld)
      this.#learn(fact`The library renews its locks: a hold outlasted adapter.timeout`);
    this.#isExercised ||= hasIsHeld || leases.length > 0;
  }

  onLoss(hold: Hold, sign: Fact): void {
    if (this.#reportLoss !== null || !this.#isHealthy(hold)) return;
    const { client, key, startUs } = hold;
    const { citeTime } = loadLocks();
    const name = this.#context.nameOf(client);
    const lostUs = this.#context.nowUs();
    this.#reportLoss = (evidence) =>
      createViolation(
        RENEWAL_INVARIANT.name,
        [client],
        aboutLock(key, fact`${name} lost lock ${key}, although no fault or delay disturbed it.`),
        [
          fact`It acquired the lock at ${citeTime(startUs, client)}, and had lost it at ${citeTime(lostUs, client)}.`,
          sign,
          evidence,
        ],
      );
    if (this.#evidence !== null) this.#context.report(this.#reportLoss(this.#evidence));
  }

  /** Returns null if the property was checked. */
  findSkipReason(): string | null {
    if (this.#declared === false) return 'adapter.renews is false';
    if (!this.renews) return 'no lock was renewed';
    return this.#isExercised ? null : 'no long hold was both undisturbed and observable';
  }

  #learn(observation: Fact): void {
    if (this.#declared !== undefined || this.#evidence !== null) return;
    this.#evidence = fact`${observation}. If it lets a lock expire on purpose, set adapter.renews to false.`;
    if (this.#reportLoss !== null) this.#context.report(this.#reportLoss(this.#evidence));
  }

  /** The lease can be one timeout older than the work, or as old as the wait in a queue. */
  #isHealthy({ requestUs, startUs, leases }: Hold, untilUs = Infinity): boolean {
    const sinceUs = Math.min(startUs - this.#timeoutUs, leases[0]?.startUs ?? requestUs);
    const delayedUs = this.#delaysUs.findLast((us) => us <= untilUs) ?? -Infinity;
    return delayedUs < sinceUs && this.#context.injected!.list({ sinceUs, untilUs }).length === 0;
  }
}
