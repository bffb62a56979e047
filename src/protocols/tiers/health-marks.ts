import { fact, markSummary, phrase } from '../../util/index.ts';
import type { NodeEnv } from '../../sim/index.ts';
import type { Reason, TierResponse } from './messages.ts';

// Marks for the stages of an overload. They only observe: no node acts on them.

interface Thresholds {
  /** A window ends once it has lasted this long and has `minOutcomes` outcomes. */
  readonly windowUs: number;
  readonly minOutcomes: number;
  readonly lowPercent: number;
  readonly highPercent: number;
}

const HEALTH: Thresholds = {
  windowUs: 1_000_000,
  minOutcomes: 10,
  lowPercent: 10,
  highPercent: 50,
};
/** The windows are short, so that the mark precedes the overload that the misses cause. */
const HIT_RATE: Thresholds = { windowUs: 0, minOutcomes: 40, lowPercent: 30, highPercent: 95 };

interface RateChange {
  readonly isLow: boolean;
  readonly good: number;
  readonly total: number;
}

/** Detects when a rate falls below one threshold, and when it later reaches a higher one. */
class RateWatch {
  readonly #thresholds: Thresholds;
  #isLow: boolean;
  #startUs = 0;
  #good = 0;
  #total = 0;

  constructor(thresholds: Thresholds, isLow: boolean) {
    this.#thresholds = thresholds;
    this.#isLow = isLow;
  }

  add(nowUs: number, isGood: boolean): void {
    if (this.#total === 0) this.#startUs = nowUs;
    this.#total += 1;
    if (isGood) this.#good += 1;
  }

  /** Ends the window if it is complete, and returns the change if it crossed a threshold. */
  evaluate(nowUs: number): RateChange | null {
    const { windowUs, minOutcomes, lowPercent, highPercent } = this.#thresholds;
    if (nowUs - this.#startUs < windowUs || this.#total < minOutcomes) return null;
    const [good, total] = [this.#good, this.#total];
    this.#good = 0;
    this.#total = 0;
    const isLow = 100 * good < total * (this.#isLow ? highPercent : lowPercent);
    if (isLow === this.#isLow) return null;
    this.#isLow = isLow;
    return { isLow, good, total };
  }
}

/** Deliberate rejections, which say nothing about the health of the called tier. */
const DELIBERATE: readonly (Reason | null)[] = [
  'limit',
  'optional',
  'breaker',
  'bulkhead',
  'poisoned',
];

/**
 * Emits `tier-down` when less than 10% of a second's calls to a tier succeed, and `tier-up` when
 * half of them succeed again.
 */
export class TierHealthMarks {
  readonly #env: NodeEnv;
  readonly #tier: string;
  readonly #watch = new RateWatch(HEALTH, false);

  constructor(env: NodeEnv, tier: string) {
    this.#env = env;
    this.#tier = tier;
  }

  record({ status, reason }: TierResponse): void {
    const nowUs = this.#env.monotonicUs();
    if (!DELIBERATE.includes(reason)) this.#watch.add(nowUs, status === 'ok');
    // A rejection also ends a window, because an open breaker lets no further call through.
    const change = this.#watch.evaluate(nowUs);
    if (change === null) return;
    const { isLow, good, total } = change;
    const state = isLow ? 'down' : 'up';
    const summary = fact`${this.#tier} is ${phrase(state)}: ${fact`${good} of the last ${total} calls succeeded`}`;
    this.#env.mark(`tier-${state}`, markSummary({ tier: this.#tier }, summary));
  }
}

/** Emits `hit-rate-drop` when a cache's hit rate falls from at least 95% to less than 30%. */
export class HitRateMarks {
  readonly #env: NodeEnv;
  /** A cache starts empty, which is no drop. */
  readonly #watch = new RateWatch(HIT_RATE, true);

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  record(isHit: boolean): void {
    const nowUs = this.#env.monotonicUs();
    this.#watch.add(nowUs, isHit);
    const change = this.#watch.evaluate(nowUs);
    if (change?.isLow !== true) return;
    const { good, total } = change;
    const summary = fact`cache hit rate dropped: ${fact`${total - good} of the last ${total} lookups missed`}`;
    this.#env.mark('hit-rate-drop', markSummary({}, summary));
  }
}

/** Rejections that are closer together than this belong to one episode. */
const EPISODE_GAP_US = 3_000_000;

/** Emits `threads-full` when a service starts to reject requests because no thread is free. */
export class ThreadPoolMarks {
  readonly #env: NodeEnv;
  readonly #threads: number;
  #lastRejectionUs = -Infinity;

  constructor(env: NodeEnv, threads: number) {
    this.#env = env;
    this.#threads = threads;
  }

  recordRejection(): void {
    const nowUs = this.#env.monotonicUs();
    if (nowUs - this.#lastRejectionUs >= EPISODE_GAP_US)
      this.#env.mark('threads-full', markSummary({}, fact`all ${this.#threads} threads are busy`));
    this.#lastRejectionUs = nowUs;
  }
}
