// Races and partial writes that need more than two overlapping requests, and designs that resemble them.
import { expect, test } from 'vitest';

import { fuzz, runSeed, selectExperiment } from '../renaming/verdicts.ts';

const FOLDER = 'test/packages/races';
const PASSED = { exitCode: 0, violated: [] };

/** Returns the report of an experiment that fails, on one line. */
async function explain(
  simulation: string,
  experiment: number,
  ...options: string[]
): Promise<string> {
  const report = await runSeed(`${FOLDER}/${simulation}`, `1.e${experiment}`, ...options);
  expect(report).toContain('0 passed, 1 failed');
  return report.replaceAll(/\s+/g, ' ');
}

test('two workers that claim one job fail, and the report says why', async () => {
  const report = await explain('two-workers-claim-one-job/sim.js:checks', 1);
  for (const part of ['background work, on worker2', 'the same work'])
    expect(report).toContain(part);
});

// Each service, the first experiment that fails, and the property that it violates.
test.for<[string, number, string]>([
  ['deadlock-passes', 6, 'requests-linearizable'],
  ['get-that-spends-a-token', 1, 'requests-linearizable'],
  ['half-created-account-is-a-note', 1, 'requests-atomic'],
  ['job-enqueued-before-commit', 1, 'requests-linearizable'],
  ['steps-of-one-client-never-overlap', 10, 'requests-linearizable'],
  ['three-request-race', 5, 'requests-linearizable'],
])('%s fails', async ([name, experiment, property]) => {
  const verdicts = await fuzz(`${FOLDER}/${name}/sim.js:checks`, selectExperiment(experiment));
  expect(verdicts).toEqual({ exitCode: 1, violated: [property] });
});

test.for([
  ['a rate limit counts a failed attempt', 'POST /comments', 'kill', 'INCR*'],
  ['an unawaited event is lost', 'POST /projects', 'lose-request', 'POST /events'],
  ['an unconfirmed order expires', 'POST /orders', 'kill', 'SET*'],
])('it is no partial write if %s', async ([, route, fault, call]) => {
  const at = { from: 'api', call, nth: 1 };
  const experiment = { check: 'requests-atomic', request: { route, nth: 1 }, fault, at };
  const simulation = `${FOLDER}/false-alarm-intended-partial-effects/sim.js:checks`;
  const set = ['--set', `experiment=${JSON.stringify(experiment)}`];
  expect(await runSeed(simulation, '1', ...set)).toContain('1 passed, 0 failed');
});

test('the line that a failure prints accepts one field, and the others are still compared', async () => {
  const simulation = 'worker-overwrites-request/sim.js:checks';
  const accept = (field: string): string[] => [
    '--set',
    `acceptedDifferences=['PUT /photos/* with background work: ${field} in GET /photos/*']`,
  ];
  const report = await explain(simulation, 2, ...accept('width'));
  for (const part of ['caption: ""', 'Write only the fields', ": caption in GET /photos/*']"])
    expect(report).toContain(part);
  const search = [...selectExperiment(2), ...accept('caption')];
  expect(await fuzz(`${FOLDER}/${simulation}`, search)).toMatchObject({ violated: [] });
});

// Each design, the first experiment that shows its bug, and a part of the report.
test.for<[string, number, string]>([
  ['busy-refusal', 1, 'got 503'],
  ['new-item', 1, 'GET /uploads/* this run slug: none'],
  ['ship-or-cancel', 1, 'ship-or-cancel.js:9'],
  ['socket-votes', 1, 'Two overlapping requests SEND /polls vote'],
])('the design %s fails with its bug, and passes without it', async ([name, experiment, part]) => {
  expect(await explain(`designs/sim.js:${name}`, experiment)).toContain(part);
  const fixed = `${FOLDER}/designs/sim.js:${name}-fixed`;
  expect(await fuzz(fixed, selectExperiment(experiment))).toEqual(PASSED);
});
