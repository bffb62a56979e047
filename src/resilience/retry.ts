import type { RandomStream } from '../sim/engine/random.ts';

/** The attempts, backoff and budget of a `Retry`. */
export interface RetryOptions {
  /** How often something is tried in all. */
  readonly attempts: number;
  /** Pause before the second attempt; it doubles with each further one when `doubles`. */
  readonly pauseUs: number;
  readonly doubles: boolean;
  /** Draws each pause from 0 to its full length, so that callers who failed together do not come back together. */
  readonly jitter: boolean;
  /**
   * How many retries there may be for 100 calls, in the long run; Infinity: any number. Without it, everybody who is told to come
   * back adds to the load that turned them away.
   */
  readonly budgetPercent: number;
}

/**
 * The default retry settings of resilience4j 2. The source is `DEFAULT_MAX_ATTEMPTS` and
 * `DEFAULT_WAIT_DURATION` in RetryConfig.java.
 */
export const RESILIENCE4J_RETRY: RetryOptions = {
  attempts: 3,
  pauseUs: 500_000,
  doubles: false,
  jitter: false,
  budgetPercent: Infinity,
};

/** So many retries may be saved up. */
const BUDGET_SIZE = 10;

/**
 * Decides whether and when to retry a failed call. Use one instance for all calls of a client, so
 * that they share the retry budget.
 */
export class Retry {
  readonly #options: RetryOptions;
  readonly #stream: RandomStream;
  /** In hundredths of a retry. */
  readonly #most: number;
  #saved: number;

  constructor(options: RetryOptions, stream: RandomStream) {
    this.#options = options;
    this.#stream = stream;
    this.#most = options.budgetPercent === Infinity ? Infinity : 100 * BUDGET_SIZE;
    this.#saved = this.#most;
  }

  /** A call is made for the first time. */
  called(): void {
    this.#saved = Math.min(this.#most, this.#saved + this.#options.budgetPercent);
  }

  /** How long to wait before the next attempt, after so many have failed; null: it is over. */
  pauseUs(failed: number): number | null {
    const { attempts, pauseUs, doubles, jitter } = this.#options;
    if (failed >= attempts || !this.isInBudget(this.#saved)) return null;
    this.#saved -= 100;
    const longestUs = doubles ? pauseUs * (1 << (failed - 1)) : pauseUs;
    return jitter ? this.drawn(longestUs) : longestUs;
  }

  /** `saved`: hundredths of a retry. */
  protected isInBudget(saved: number): boolean {
    return saved >= 100;
  }

  protected drawn(longestUs: number): number {
    return this.#stream.below(longestUs + 1);
  }
}
