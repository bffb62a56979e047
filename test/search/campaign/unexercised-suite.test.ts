import { expect, test } from 'vitest';

import {
  evaluateCampaign,
  parseSeeds,
  readSubject,
  runCampaign,
} from '../../../src/search/index.ts';

test('the runs of a suite that never reached a goal count as inconclusive', async () => {
  const text = 'name: short\nprotocol: raft\ntags: [swarm-suite]\nduration: 1s\nfaults: default\n';
  const result = await runCampaign({
    subjects: [readSubject(text, 'short.yaml')],
    seeds: parseSeeds('2'),
  });
  const chances = { short: { goal: { applicableRuns: 2, minRuns: 1 } } };
  const count = (runs: number) =>
    evaluateCampaign(
      {
        ...result,
        tally: { ...result.tally, goals: { short: { goal: runs } }, goalChances: chances },
      },
      false,
    ).counts;
  expect([count(0), count(1)]).toEqual([
    { passed: 0, failed: 0, inconclusive: 2 },
    { passed: 2, failed: 0, inconclusive: 0 },
  ]);

  const evaluate = (applicableRuns: number) => {
    const goalChances = { short: { goal: { applicableRuns, minRuns: 2 } } };
    const tally = { ...result.tally, goals: { short: { goal: 0 } }, goalChances };
    const { counts, missed } = evaluateCampaign({ ...result, tally }, false);
    return [counts.inconclusive, missed.some((text) => /goal.*short/.test(text))];
  };
  expect([0, 1, 2].map(evaluate)).toEqual([
    [0, false],
    [0, true],
    [2, false],
  ]);
});
