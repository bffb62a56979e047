// A run whose scheduled fault did not happen is counted apart, with its cause.
import { expect, it, vi } from 'vitest';

import { campaignWith, check, simTestWith } from '../../src/api/index.ts';
import { formatOutcomeCounts } from '../../src/report/campaign/campaign-text.ts';
import {
  describeMissedFaults,
  evaluateCampaign,
  parseSeeds,
  readSubject,
  runCampaign,
} from '../../src/search/index.ts';
import { matchMessage } from '../message.ts';
import { createClient, ForgetfulStore, Store } from './project/nodes.mjs';

const SPLIT = `protocol: raft
topology: { servers: 5 }
duration: 700ms
liveness: none
workload: default
faults:
  - { at: 500ms, kind: partition, groups: [[leader, n2], [n3, n4, n5]], for: 100ms }
`;

async function runTest(declare: (runner) => void): Promise<string[]> {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  try {
    let test;
    declare({ register: (_name, body) => (test = body), rerun: () => '' });
    await test();
    return warn.mock.calls.flat();
  } finally {
    warn.mockRestore();
  }
}

it('a campaign counts the runs in which the leader was also named in a group', async () => {
  const subjects = [readSubject(SPLIT, 'split.yaml')];
  const result = await runCampaign({ subjects, seeds: parseSeeds('10'), workers: 0 });
  const evaluation = evaluateCampaign(result, false);
  const { happened } = result.tally.scheduledFaults!['split/f1']!;
  expect(evaluation.counts).toMatchObject({ passed: happened, missedFault: 10 - happened });
  expect(formatOutcomeCounts(result, evaluation)).toEqual(matchMessage(happened, 10 - happened));
  expect(describeMissedFaults(result.tally, false)).toEqual([
    matchMessage(`${happened} of 10`, '[[leader, minority], rest]'),
  ]);
});

it('both kinds of test print the count', async () => {
  const seeds = { seeds: 6, freshSeeds: 0 };
  const pinger = (env) => ({
    onStart: () => env.setTimer('ping', env.random('delay').between(1_000, 400_000)),
    onTimer: () => env.send(0, { type: 'ping' }),
  });
  const body = (sim) => {
    sim.at('0s').isolate('a', '200ms');
    return sim.run('1s');
  };
  const notes = [
    await runTest((runner) => campaignWith(runner)('x', SPLIT, seeds)),
    await runTest((runner) =>
      simTestWith(runner)('x', { nodes: { a: () => ({}), b: pinger }, ...seeds }, body),
    ),
  ];
  for (const printed of notes)
    expect(printed).toEqual([expect.stringMatching(/f1 .* [1-5] of 6 /)]);
});

it.each<[string, object, (history) => unknown, boolean]>([
  ['reads the history', ForgetfulStore, (history) => history.length, false],
  ['checks the history itself', ForgetfulStore, (history) => check(history), true],
  ['reads a correct history', Store, (history) => history.length, true],
])('a body that %s', async (_name, store, use, passes) => {
  const options = { nodes: { store, c: createClient() }, seeds: 1, freshSeeds: 0, shrink: false };
  const body = async (sim) => use((await sim.run('1s')).history);
  const test = runTest((runner) => simTestWith(runner)('x', options, body));
  expect(await test.then(Boolean, () => false)).toBe(passes);
});
