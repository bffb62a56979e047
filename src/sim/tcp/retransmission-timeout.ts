import type { TcpOptions } from './tcp-options.ts';

/** Computes the retransmission timeout (RTO) from measured round-trip times, as in RFC 6298. */
export class RetransmissionTimeout {
  readonly #options: TcpOptions;
  #smoothedUs = -1;
  #deviationUs = 0;
  #backoff = 1;

  constructor(options: TcpOptions) {
    this.#options = options;
  }

  get us(): number {
    const { firstRetryUs, shortestRetryUs, longestRetryUs } = this.#options;
    const plainUs =
      this.#smoothedUs < 0
        ? firstRetryUs
        : Math.max(shortestRetryUs, this.#smoothedUs + 4 * this.#deviationUs);
    return Math.min(longestRetryUs, plainUs * this.#backoff);
  }

  addSample(roundTripUs: number): void {
    if (this.#smoothedUs < 0) {
      this.#smoothedUs = roundTripUs;
      this.#deviationUs = Math.floor(roundTripUs / 2);
      return;
    }
    const errorUs = Math.abs(this.#smoothedUs - roundTripUs);
    this.#deviationUs = Math.floor((3 * this.#deviationUs + errorUs) / 4);
    this.#smoothedUs = Math.floor((7 * this.#smoothedUs + roundTripUs) / 8);
  }

  /** Doubles the timeout after a retransmission, up to the maximum. */
  backOff(): void {
    if (this.us < this.#options.longestRetryUs) this.#backoff *= 2;
  }

  resetBackoff(): void {
    this.#backoff = 1;
  }
}
