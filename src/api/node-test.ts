/** `splitbrain/node-test`: `simTest` and `campaign` for `node --test`. */
import { test } from 'node:test';

import {
  campaignWith,
  formatRerunCommand,
  listLoaderFlags,
  simTestWith,
  type CampaignTest,
  type SimTest,
  type TestRunnerAdapter,
} from '../services/testing/index.ts';

const adapter: TestRunnerAdapter = {
  register: (name, body, timeout) => {
    void test(name, { timeout }, body);
  },
  rerun: (name) =>
    formatRerunCommand(
      ['node', ...listLoaderFlags(process.execArgv), '--test', '--test-name-pattern'],
      name,
      // `node --test` runs each test file in its own process.
      process.argv[1],
    ),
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
