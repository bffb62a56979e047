/** `splitbrain/node-test`: `simTest` and `campaign` for `node --test`. */
import { test } from 'node:test';

import { campaignWith, simTestWith, testLine } from '../testing/runner-adapter.ts';
import type { CampaignTest, RunnerFace, SimTest } from '../testing/runner-adapter.ts';

/**
 * Returns the Node.js flags that load the tests, such as `--import tsx`, without the `--test*`
 * flags.
 */
function readingFlags(): string[] {
  return process.execArgv.filter((word, at, all) => {
    const option = word.startsWith('-') ? word : all[at - 1];
    return option?.startsWith('--test') !== true;
  });
}

const face: RunnerFace = {
  register: (name, body, timeout) => {
    void test(name, { timeout }, body);
  },
  rerun: (name) =>
    testLine(
      ['node', ...readingFlags(), '--test', '--test-name-pattern'],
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
export const simTest: SimTest = simTestWith(face);

/**
 * Registers a test that runs a scenario file with many seeds. If a seed fails, the test reports the
 * smallest failing run. `SPLITBRAIN_SEED` and `SPLITBRAIN_SEEDS` override the seeds.
 *
 * @example
 * campaign('Raft survives faults', 'scenarios/raft.yaml', { seeds: 200 });
 */
export const campaign: CampaignTest = campaignWith(face);

export type {
  CampaignTest,
  CampaignTestOptions,
  FaultPlan,
  Happening,
  NodeSource,
  RunnerFace as TestRunnerAdapter,
  RunnerFace,
  SimTest,
  SimTestOptions,
  SimWorld,
  campaignWith,
  simTestWith,
} from '../testing/runner-adapter.ts';
