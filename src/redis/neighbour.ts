import type { NodeEnv } from '../sim/engine/env.ts';

/** An application that uses the same server as a cache: each time it stores a new key. */
export interface NeighbourOptions {
  readonly everyUs: number;
  readonly valueBytes: number;
  /** 0: its keys have no time to live. */
  readonly ttlUs: number;
}

const TIMER = 'neighbour';
const PREFIX = 'neighbour:';

/** Whether a key belongs to it, and not to those who lock. */
export function isNeighbours(key: string): boolean {
  return key.startsWith(PREFIX);
}

/** Fills the memory of a server that also keeps locks, which is how locks are evicted. */
export class Neighbour {
  readonly #env: NodeEnv;
  readonly #options: NeighbourOptions;
  readonly #value: string;
  #stored = 0;

  constructor(env: NodeEnv, options: NeighbourOptions) {
    this.#env = env;
    this.#options = options;
    this.#value = 'x'.repeat(options.valueBytes);
  }

  start(): void {
    this.#env.setTimer(TIMER, this.#options.everyUs);
  }

  isTimer(name: string): boolean {
    return name === TIMER;
  }

  command(): readonly string[] {
    this.#stored += 1;
    const { ttlUs } = this.#options;
    const key = `${PREFIX}${this.#env.incarnation}:${this.#stored}`;
    const life = ttlUs === 0 ? [] : ['PX', String(Math.floor(ttlUs / 1_000))];
    return ['SET', key, this.#value, ...life];
  }
}
