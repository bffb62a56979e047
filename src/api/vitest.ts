/**
 * `splitbrain/vitest`: `simTest` and `campaign` for vitest. Importing this module also registers
 * the matchers `toBeLinearizable`, `toSatisfy` and `toHaveAnomaly`.
 */
import { expect, test } from 'vitest';

import {
  campaignWith,
  formatRerunCommand,
  simTestWith,
  type CampaignTest,
  type SimTest,
  type TestRunnerAdapter,
} from '../services/testing/index.ts';
import { historyMatchers, type MatcherOptions } from './matchers/history-matchers.ts';

expect.extend(historyMatchers);

export {
  historyMatchers,
  type MatcherOptions,
  type MatcherResult,
} from './matchers/history-matchers.ts';
export type { HistoryEvent } from '../history/index.ts';
export type { HistoryInput } from './matchers/history-input.ts';

interface HistoryAssertions {
  /** Asserts that the history is linearizable. Also fails if the check is inconclusive. */
  toBeLinearizable(options?: MatcherOptions): void;
  /** Asserts that a history of transactions contains the named anomaly. */
  toHaveAnomaly(name: string, options?: MatcherOptions): void;
}

/* eslint-disable @typescript-eslint/no-explicit-any -- Vitest 5 returns a type parameter here. */
interface SatisfyAssertion {
  /**
   * Asserts that the history satisfies a consistency model. Also fails if the check is
   * inconclusive.
   */
  (consistency: string, options?: MatcherOptions): any;
  /** Vitest's built-in overload: asserts that the value satisfies a predicate. */
  <E>(predicate: (value: E) => boolean, message?: string): any;
}
/* eslint-enable @typescript-eslint/no-explicit-any */

declare module 'vitest' {
  // The type parameters differ between versions. All have defaults, so they can be left out.
  // eslint-disable-next-line @typescript-eslint/no-empty-object-type
  interface Matchers extends HistoryAssertions {}
  interface Assertion extends HistoryAssertions {
    toSatisfy: SatisfyAssertion;
  }
}

const adapter: TestRunnerAdapter = {
  register: (name, body, timeoutMs) => {
    test(name, body, timeoutMs);
  },
  rerun: (name) =>
    formatRerunCommand(['npx', 'vitest', 'run', '-t'], name, expect.getState().testPath),
};

/**
 * Registers a test that runs `body` in a new simulation for each seed. If a seed fails, the test
 * reports the smallest failing run. `SPLITBRAIN_SEED` and `SPLITBRAIN_SEEDS` override the seeds.
 *
 * @example
 * simTest('survives faults', { nodes: { n: [Server, 3] }, faults: 'default' }, async (sim) => {
 *   await sim.run('5s');
 * });
 */
export const simTest: SimTest = simTestWith(adapter);

/**
 * Registers a test that runs a scenario file with its own seed and many others. If a seed fails, the
 * test reports the smallest failing run. `SPLITBRAIN_SEED` and `SPLITBRAIN_SEEDS` override the
 * seeds. For the folder of a corpus, it registers one test for each entry.
 *
 * @example
 * campaign('Raft survives faults', 'scenarios/raft.yaml', { seeds: 200 });
 */
export const campaign: CampaignTest = campaignWith(adapter);

export type * from './test-types.ts';
