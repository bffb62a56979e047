export const RATE_POLICIES = ['token-bucket', 'sliding-window', 'fixed-window', 'paced'] as const;

/** The algorithm that a `RateLimiter` uses. */
export type RatePolicy = (typeof RATE_POLICIES)[number];

/** The algorithm and the rate of a `RateLimiter`. */
export interface RateLimiterOptions {
  readonly policy: RatePolicy;
  /** The number of requests per window. A token bucket refills at this rate. */
  readonly limit: number;
  readonly windowUs: number;
  /**
   * The capacity of a token bucket, which is the largest burst after an idle period. Other policies
   * ignore it.
   */
  readonly burst: number;
}

/**
 * Admits or rejects requests to enforce a rate. In any interval, a token bucket admits at most its
 * burst plus its rate. A sliding window never exceeds its limit. A fixed window can admit twice its
 * limit around a window boundary. Pacing admits requests at equal intervals.
 */
export class RateLimiter {
  readonly #options: RateLimiterOptions;
  readonly #nowUs: () => number;
  /** A ring buffer with the admission times of the last `limit` requests. */
  readonly #passedUs: Float64Array;
  #oldest = 0;
  #windowBeganUs = 0;
  #inWindow = 0;
  /** The theoretical arrival time of the next request (GCRA, ITU-T I.371). */
  #dueUs = 0;

  constructor(options: RateLimiterOptions, nowUs: () => number) {
    this.#options = options;
    this.#nowUs = nowUs;
    const isSliding = options.policy === 'sliding-window';
    this.#passedUs = new Float64Array(isSliding ? options.limit : 0).fill(-Infinity);
  }

  admit(): boolean {
    switch (this.#options.policy) {
      case 'token-bucket':
        return this.#admitByGcra(this.#options.burst);
      case 'paced':
        return this.#admitByGcra(1);
      case 'fixed-window':
        return this.#admitByFixedWindow();
      case 'sliding-window':
        return this.#admitBySlidingWindow();
    }
  }

  /**
   * Each request takes an equal slice of the window, and up to `burst` requests may arrive
   * together.
   */
  #admitByGcra(burst: number): boolean {
    const { limit, windowUs } = this.#options;
    const nowUs = this.#nowUs();
    const intervalUs = windowUs / limit;
    const dueUs = this.dueUs(this.#dueUs, nowUs);
    if (dueUs - nowUs > (burst - 1) * intervalUs) return false;
    this.#dueUs = dueUs + intervalUs;
    return true;
  }

  /** Idle time does not accumulate beyond the burst. */
  protected dueUs(dueUs: number, nowUs: number): number {
    return Math.max(dueUs, nowUs);
  }

  #admitByFixedWindow(): boolean {
    const { limit, windowUs } = this.#options;
    const beganUs = Math.floor(this.#nowUs() / windowUs) * windowUs;
    if (beganUs !== this.#windowBeganUs) [this.#windowBeganUs, this.#inWindow] = [beganUs, 0];
    if (this.#inWindow >= limit) return false;
    this.#inWindow += 1;
    return true;
  }

  #admitBySlidingWindow(): boolean {
    const nowUs = this.#nowUs();
    if (this.#passedUs[this.#oldest]! > nowUs - this.#options.windowUs) return false;
    this.#passedUs[this.#oldest] = nowUs;
    this.#oldest = (this.#oldest + 1) % this.#passedUs.length;
    return true;
  }
}
