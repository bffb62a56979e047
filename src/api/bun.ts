/** `splitbrain/bun`: `simTest` and `campaign` for Bun's test runner. */
import { expect, test } from 'bun:test';

import {
  campaignWith,
  formatRerunCommand,
  simTestWith,
  type CampaignTest,
  type SimTest,
  type TestRunnerAdapter,
} from '../services/testing/index.ts';

const adapter: TestRunnerAdapter = {
  register: (name, body, timeoutMs) => {
    test(name, body, timeoutMs);
  },
  rerun: (name) => formatRerunCommand(['bun', 'test', '-t'], name, expect.getState().testPath),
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

export type { TestRunnerAdapter, campaignWith, simTestWith } from '../services/testing/index.ts';
export type * from './test-types.ts';
