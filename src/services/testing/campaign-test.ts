import { existsSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { selectCampaignDefaults } from '../../search/index.ts';
import { checkKeys, type KeySet } from '../../util/index.ts';
import {
  checkCampaign,
  type CampaignFormatter,
  type CampaignTestOptions,
} from './check-campaign.ts';
import { listCorpusTests } from './corpus-tests.ts';
import { loadSubject } from './load-subject.ts';
import {
  DEFAULT_TIMEOUT_MS,
  captureCallSite,
  createTestError,
  withMaskedErrors,
  type Environment,
  type RegisterTest,
} from './runner.ts';
import { checkOptions } from '../spec/program-options.ts';

const OPTION_KEYS: KeySet<CampaignTestOptions> = {
  seeds: true,
  freshSeeds: true,
  file: true,
  protocols: true,
  swarm: true,
  timeoutMs: true,
  shrink: true,
  requireCoverage: true,
  change: true,
};
const ADVICE = Object.fromEntries(
  ['duration', 'faults', 'nemesis', 'network', 'model'].map((key) => [
    key,
    `set it under \`change\`: { change: { ${key}: ... } }`,
  ]),
);

/**
 * Creates `campaign(name, scenario, options)` for a test runner. It registers one test that runs a
 * scenario (YAML text, a name, a file or `file:export`) with many seeds and reports the first
 * failure, shrunk. The environment variables `SPLITBRAIN_SEED` (one seed) and `SPLITBRAIN_SEEDS` (a
 * range) override the seeds. For the folder of a corpus, it registers one test for each entry.
 */
export function createCampaignTest(
  register: RegisterTest,
  format: CampaignFormatter,
  env: Environment,
): (name: string, scenario: string | URL, options?: CampaignTestOptions) => void {
  return function campaign(name, scenario, options = {}) {
    checkKeys('campaign()', options, OPTION_KEYS, ADVICE);
    checkOptions('campaign()', options);
    const declared = captureCallSite(campaign);
    const add = (title: string, check: () => Promise<string | null>, limitMs: number): void => {
      const body = async (): Promise<void> => {
        const problem = await check();
        if (problem !== null) throw createTestError(problem, declared);
      };
      register(title, withMaskedErrors(body), limitMs);
    };
    const timeoutMs = options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
    const corpus = findFolder(scenario);
    if (corpus === null) {
      const check = async (): Promise<string | null> => {
        const written = await loadSubject(scenario, options);
        const defaults = selectCampaignDefaults(written);
        if (Object.keys(defaults).length === 0)
          return checkCampaign(name, written, options, format, env);
        const complete = { ...options, change: { ...options.change, ...defaults } };
        return checkCampaign(name, await loadSubject(scenario, complete), complete, format, env);
      };
      add(name, check, timeoutMs);
      return;
    }
    checkKeys('campaign() of a corpus', options, { timeoutMs: true });
    for (const test of listCorpusTests(name, corpus, options.timeoutMs))
      add(test.name, test.check, test.timeoutMs);
  };
}

function findFolder(scenario: string | URL): string | null {
  if (typeof scenario === 'string' && scenario.includes('\n')) return null;
  const path = typeof scenario === 'string' ? scenario : fileURLToPath(scenario);
  return existsSync(path) && statSync(path).isDirectory() ? path : null;
}
