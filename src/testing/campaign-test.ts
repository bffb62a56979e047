import { checkKeys, type KeySet } from '../util/index.ts';
import {
  checkCampaign,
  type CampaignFormatter,
  type CampaignTestOptions,
} from './check-campaign.ts';
import { loadSubject } from './load-subject.ts';
import {
  DEFAULT_TIMEOUT_MS,
  captureCallSite,
  createTestError,
  withMaskedErrors,
  type Environment,
  type RegisterTest,
} from './runner.ts';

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
 * range) override the seeds.
 */
export function createCampaignTest(
  register: RegisterTest,
  format: CampaignFormatter,
  env: Environment,
): (name: string, scenario: string | URL, options?: CampaignTestOptions) => void {
  return function campaign(name, scenario, options = {}) {
    checkKeys('campaign()', options, OPTION_KEYS, ADVICE);
    const declared = captureCallSite(campaign);
    const timeoutMs = options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
    const body = async (): Promise<void> => {
      const subject = await loadSubject(scenario, options);
      const problem = await checkCampaign(name, subject, options, format, env);
      if (problem !== null) throw createTestError(problem, declared);
    };
    register(name, withMaskedErrors(body), timeoutMs);
  };
}
