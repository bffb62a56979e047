import type { CampaignResult } from '../../../src/search/campaign/campaign.ts';
import { DEFAULT_PLAN } from '../../../src/search/campaign/seed-runner.ts';
import { emptyTally } from '../../../src/search/campaign/tally.ts';
import { toy } from '../../scenario/toy-protocol.ts';

/**
 * Returns the result of ten passing runs of the scenario `s`, with some of its parts replaced. Nothing runs.
 * @param document Further keys of the scenario.
 */
export function createResult({ tally = {}, document = {}, ...rest } = {}): CampaignResult {
  const subject = { file: 's.yaml', document: { name: 's', protocol: 'toy', ...document } };
  return {
    header: { seeds: '1..10', shard: null },
    subjects: [{ ...subject, protocols: { toy } }],
    plan: DEFAULT_PLAN,
    seedsAsked: 10,
    ended: 'complete',
    stateError: null,
    tally: {
      ...emptyTally(),
      runs: 10,
      passed: 10,
      operations: { read: { ok: 5, fail: 0, info: 0, okDuringFaults: 1 } },
      scenarios: { s: { runs: tally.runs ?? 10 } },
      verdicts: { 's/safe': { holds: 10 } },
      ...tally,
    },
    ...rest,
  };
}

export const createFailure = (fields = {}) => ({
  scenario: 's',
  property: 'safe',
  kind: 'stale read',
  place: {},
  signature: 'safe: stale read',
  ...fields,
});

export const createBucket = (fields = {}) => ({
  ...createFailure(),
  count: 1,
  seed: '1',
  events: 10,
  sentence: 'broken',
  ...fields,
});
