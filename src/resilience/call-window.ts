/** The outcomes of the calls in a window. */
export interface CallCounts {
  calls: number;
  failed: number;
  slow: number;
}

/**
 * A circuit breaker's sliding window: the last `calls` calls, or the last `us` microseconds, which
 * expire one bucket at a time.
 */
export type WindowOptions =
  | { readonly kind: 'calls'; readonly calls: number }
  | { readonly kind: 'time'; readonly us: number; readonly buckets: number };

export interface CallWindow {
  add(nowUs: number, failed: boolean, slow: boolean): void;
  counts(nowUs: number): Readonly<CallCounts>;
}

export function createCallWindow(options: WindowOptions): CallWindow {
  return options.kind === 'calls'
    ? new LastCalls(options.calls)
    : new LastBuckets(options.us / options.buckets, options.buckets);
}

const FAILED = 1;
const SLOW = 2;

class LastCalls implements CallWindow {
  readonly #calls: Uint8Array;
  readonly #counts: CallCounts = { calls: 0, failed: 0, slow: 0 };
  #next = 0;

  constructor(calls: number) {
    this.#calls = new Uint8Array(calls);
  }

  add(_nowUs: number, failed: boolean, slow: boolean): void {
    const counts = this.#counts;
    const oldest = this.#calls[this.#next]!;
    if (counts.calls === this.#calls.length) {
      if ((oldest & FAILED) !== 0) counts.failed -= 1;
      if ((oldest & SLOW) !== 0) counts.slow -= 1;
    } else counts.calls += 1;
    if (failed) counts.failed += 1;
    if (slow) counts.slow += 1;
    this.#calls[this.#next] = (failed ? FAILED : 0) | (slow ? SLOW : 0);
    this.#next = (this.#next + 1) % this.#calls.length;
  }

  counts(): Readonly<CallCounts> {
    return this.#counts;
  }
}

class LastBuckets implements CallWindow {
  readonly #bucketUs: number;
  readonly #buckets: (CallCounts & { number: number })[];

  constructor(bucketUs: number, buckets: number) {
    this.#bucketUs = bucketUs;
    this.#buckets = Array.from({ length: buckets }, () => ({
      number: -Infinity,
      calls: 0,
      failed: 0,
      slow: 0,
    }));
  }

  add(nowUs: number, failed: boolean, slow: boolean): void {
    const number = Math.floor(nowUs / this.#bucketUs);
    const bucket = this.#buckets[number % this.#buckets.length]!;
    if (bucket.number !== number) Object.assign(bucket, { number, calls: 0, failed: 0, slow: 0 });
    bucket.calls += 1;
    if (failed) bucket.failed += 1;
    if (slow) bucket.slow += 1;
  }

  counts(nowUs: number): Readonly<CallCounts> {
    const oldest = Math.floor(nowUs / this.#bucketUs) - this.#buckets.length + 1;
    const counts = { calls: 0, failed: 0, slow: 0 };
    for (const { number, calls, failed, slow } of this.#buckets) {
      if (number < oldest) continue;
      counts.calls += calls;
      counts.failed += failed;
      counts.slow += slow;
    }
    return counts;
  }
}
