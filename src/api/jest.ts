/** `splitbrain/jest`: `simTest` and `campaign` for Jest, in CommonJS and in ES modules. */
import { expect, test } from '@jest/globals';

import { loadAllProtocols } from '../protocols/catalogue.ts';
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
  rerun: (name) => formatRerunCommand(['npx', 'jest', '-t'], name, expect.getState().testPath),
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
export const campaign: CampaignTest = (...args) => {
  // After Jest's `resetModules`, a protocol would load with a second copy of the engine.
  loadAllProtocols();
  campaignWith(adapter)(...args);
};

export type { TestRunnerAdapter, campaignWith, simTestWith } from '../services/testing/index.ts';
export type * from './test-types.ts';
