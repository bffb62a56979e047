import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';

/**
 * After this many clock reads in one batch, each read advances time. Otherwise `pg_sleep`, which
 * polls the clock, would never return.
 */
const MAX_FREE_READS = 1_000;
const BUSY_READ_US = 100;

/**
 * Replaces the clock and randomness that PGlite sees with those of the simulated node. It patches
 * globals, so it must be created in a dedicated thread before PGlite is loaded.
 */
export class SimulatedGlobals {
  /** The node's wall-clock time. */
  #nowUs = 0;
  #reads = 0;
  #state = 1;
  /** Number of requests for random bytes so far. */
  fills = 0;

  constructor(epochMs: number) {
    this.#nowUs = epochMs * 1_000;
    const nowMs = (): number => this.#readClock() / 1_000;
    const HostDate = Date;
    globalThis.Date = new Proxy(HostDate, {
      construct: (target, args: unknown[], newTarget) =>
        Reflect.construct(target, args.length === 0 ? [nowMs()] : args, newTarget) as Date,
      get: (target, name) =>
        name === 'now' ? () => Math.floor(nowMs()) : (Reflect.get(target, name) as unknown),
    });
    performance.now = () => nowMs() - epochMs;
    Math.random = () => this.#nextUint32() / 0x1_0000_0000;
    const fill = <T extends ArrayBufferView>(view: T): T => {
      this.fills += 1;
      const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
      for (let at = 0; at < bytes.length; at += 1) bytes[at] = this.#nextUint32() >>> 24;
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
  startBatch(nowUs: number): void {
    this.#nowUs = nowUs;
    this.#reads = 0;
  }

  /** Simulated time that the batch has consumed by polling the clock. */
  get spentUs(): number {
    return Math.max(0, this.#reads - MAX_FREE_READS) * BUSY_READ_US;
  }

  #readClock(): number {
    this.#reads += 1;
    return this.#nowUs + this.spentUs;
  }

  /** Returns the next value of a Mulberry32 generator. */
  #nextUint32(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let bits = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    bits = (bits + Math.imul(bits ^ (bits >>> 7), 61 | bits)) ^ bits;
    return (bits ^ (bits >>> 14)) >>> 0;
  }
}
