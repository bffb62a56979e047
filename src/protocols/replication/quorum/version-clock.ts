import type { NodeEnv } from '../../../sim/index.ts';
import type { Version } from './stored.ts';

/**
 * Source of a new version's timestamp.
 * - `wall`: the server's wall clock.
 * - `hybrid`: a hybrid logical clock.
 * - `asked`: one more than the newest version on a read quorum.
 * - `promised`: like `hybrid`, and the replicas promise to reject older versions (Paxos).
 */
export type ClockRule = 'wall' | 'hybrid' | 'asked' | 'promised';

/** Returns whether a new version is later than every version that the server has seen. */
export function isLogicalClock(rule: ClockRule): boolean {
  return rule === 'hybrid' || rule === 'promised';
}

/** Assigns versions to writes. */
export class VersionClock {
  readonly #env: NodeEnv;
  readonly #rule: ClockRule;
  #lastUs = 0;

  constructor(env: NodeEnv, rule: ClockRule) {
    this.#env = env;
    this.#rule = rule;
  }

  /** A hybrid logical clock advances past every timestamp that it sees (Kulkarni et al. 2014). */
  observe({ version }: { readonly version: Version }): void {
    if (isLogicalClock(this.#rule)) this.#lastUs = Math.max(this.#lastUs, version.timeUs);
  }

  /** Returns a new version. `afterUs` is the highest timestamp found on a read quorum. */
  next(afterUs = 0): Version {
    const { id, incarnation, nodeCount } = this.#env;
    const nowUs = this.#rule === 'asked' ? afterUs + 1 : this.#env.wallUs();
    this.#lastUs = Math.max(nowUs, this.#lastUs + 1);
    return { timeUs: this.#lastUs, writer: incarnation * nodeCount + id };
  }
}
