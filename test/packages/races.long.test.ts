// Races and partial writes that need more than two overlapping requests, and designs that resemble them.
import { describe, expect, test } from 'vitest';

import { EXPERIMENTS, fuzz, runSeed, selectExperiment } from '../renaming/verdicts.ts';
import { DESIGNS, FOLDER, PASSED } from './race-designs.ts';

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

/** Each service, the first experiment that fails, and parts of its report. */
const RACES: [string, number, string[]][] = [
  ['deadlock-passes', 5, ['got 500', '40P01', 'each waited', 'in the same order']],
  ['get-that-spends-a-token', 1, ['Two overlapping requests GET /verify']],
  ['half-created-account-is-a-note', 1, ['POST /sign-in (sent after that) this run "is refused"']],
  ['job-enqueued-before-commit', 1, ['paused it after `LPUSH *`', 'Enqueue it after']],
  ['start-up-write-hides-partial-write', 1, ['POST /posts', 'only in part']],
  ['steps-of-one-client-never-overlap', 6, ['two requests POST /signers/*/sign']],
  ['three-request-race', 4, ['A burst of 5 requests POST /renewals', '5 in a row']],
  ['two-workers-claim-one-job', 1, ['background work, on worker2', 'the same work']],
  ['worker-overwrites-request', 2, ['caption: ""', 'Write only the fields']],
  ['write-skew-report', 2, ['bob.role: "owner"', 'does not help', 'SERIALIZABLE']],
];

test.for(RACES)('%s fails, and says why', async ([name, experiment, parts]) => {
  const report = await explain(`${name}/sim.js:checks`, experiment);
  for (const part of parts) expect(report).toContain(part);
});

test.for(['false-alarm-intended-partial-effects', 'false-alarm-sequence-gap'])(
  '%s passes',
  async (name) => {
    expect(await fuzz(`${FOLDER}/${name}/sim.js:checks`, EXPERIMENTS)).toEqual(PASSED);
  },
);

test('the line that a failure prints accepts one field, and the others are still compared', async () => {
  const simulation = 'worker-overwrites-request/sim.js:checks';
  const accept = (field: string): string[] => [
    '--set',
    `acceptedDifferences=['PUT /photos/* with background work: ${field} in GET /photos/*']`,
  ];
  expect(await explain(simulation, 2, ...accept('width'))).toContain(
    ": caption in GET /photos/*']",
  );
  const search = [...selectExperiment(2), ...accept('caption')];
  expect(await fuzz(`${FOLDER}/${simulation}`, search)).toMatchObject({ violated: [] });
});

describe.for(DESIGNS)('%s', ([name, experiment, part]) => {
  test('fails with its bug', async () => {
    expect(await explain(`designs/sim.js:${name}`, experiment)).toContain(part);
  });

  test('passes the same experiment without it', async () => {
    const simulation = `${FOLDER}/designs/sim.js:${name}-fixed`;
    expect(await fuzz(simulation, selectExperiment(experiment))).toEqual(PASSED);
  });
});
