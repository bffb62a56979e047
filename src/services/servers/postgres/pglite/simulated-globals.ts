import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';

/**
 * After this many clock reads in one batch, each read advances time. Otherwise `pg_sleep`, which
 * polls the clock, would never return.
 */
const FREE_LOOKS = 1_000;
const LOOK_US = 100;

/**
 * Replaces the clock and randomness that PGlite sees with those of the simulated node. It patches
 * globals, so it must be created in a dedicated thread before PGlite is loaded.
 */
export class Surroundings {
  /** The node's wall-clock time. */
  #nowUs = 0;
  #looks = 0;
  #state = 1;
  /** Number of requests for random bytes so far. */
  fills = 0;

  constructor(epochMs: number) {
    this.#nowUs = epochMs * 1_000;
    const nowMs = (): number => this.#look() / 1_000;
    const HostDate = Date;
    globalThis.Date = new Proxy(HostDate, {
      construct: (target, given: unknown[], made) =>
        Reflect.construct(target, given.length === 0 ? [nowMs()] : given, made) as Date,
      get: (target, name) =>
        name === 'now' ? () => Math.floor(nowMs()) : (Reflect.get(target, name) as unknown),
    });
    performance.now = () => nowMs() - epochMs;
    Math.random = () => this.#word() / 0x1_0000_0000;
    const fill = <T extends ArrayBufferView>(view: T): T => {
      this.fills += 1;
      const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
      for (let at = 0; at < bytes.length; at += 1) bytes[at] = this.#word() >>> 24;
      return view;
    };
    Object.defineProperty(globalThis.crypto, 'getRandomValues', { value: fill });
    Object.assign(crypto, { randomFillSync: fill });
    syncBuiltinESMExports();
  }

  seed(state: number): void {
    this.#state = state;
  }

  /** Starts a new batch at this wall-clock time. */
  at(nowUs: number): void {
    this.#nowUs = nowUs;
    this.#looks = 0;
  }

  /** Simulated time that the batch has consumed by polling the clock. */
  get spentUs(): number {
    return Math.max(0, this.#looks - FREE_LOOKS) * LOOK_US;
  }

  #look(): number {
    this.#looks += 1;
    return this.#nowUs + this.spentUs;
  }

  /** Returns the next value of a Mulberry32 generator. */
  #word(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let word = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    word = (word + Math.imul(word ^ (word >>> 7), 61 | word)) ^ word;
    return (word ^ (word >>> 14)) >>> 0;
  }
}
