// Races and partial writes that need more than two overlapping requests, and designs that resemble them.
import { describe, expect, test } from 'vitest';

import { cliIn } from '../e2e/cli.ts';
import { EXPERIMENTS, fuzz, ROOT } from '../renaming/verdicts.ts';
import { sampleTests } from '../support/sample-tests.ts';

sampleTests(2);

const FOLDER = 'test/packages/races';
const OPTIONS = '--bail --no-state --no-files --no-shrink --verify-determinism 0 -j 0'.split(' ');
const PASSED = { exitCode: 0, violated: [] };

/** Returns the report of the first experiment that fails, on one line. */
async function explain(simulation: string, ...options: string[]): Promise<string> {
  const search = ['fuzz', `${FOLDER}/${simulation}`, ...EXPERIMENTS, ...OPTIONS, ...options];
  const { buckets } = JSON.parse((await cliIn(ROOT, [...search, '--json'])).stdout);
  expect(buckets).toHaveLength(1);
  const run = [
    'run',
    `${FOLDER}/${simulation}`,
    '--seed',
    buckets[0].seed,
    '--no-files',
    ...options,
  ];
  return (await cliIn(ROOT, run)).stdout.replaceAll(/\s+/g, ' ');
}

const RACES: [string, string[]][] = [
  ['deadlock-passes', ['got 500', '40P01', 'each waited', 'in the same order']],
  ['get-that-spends-a-token', ['Two overlapping requests GET /verify']],
  ['half-created-account-is-a-note', ['POST /sign-in (sent after that) this run "is refused"']],
  ['job-enqueued-before-commit', ['paused it after `LPUSH *`', 'Enqueue it after']],
  ['start-up-write-hides-partial-write', ['POST /posts', 'only in part']],
  ['steps-of-one-client-never-overlap', ['two requests POST /signers/*/sign']],
  ['three-request-race', ['A burst of 5 requests POST /renewals', '5 in a row']],
  ['two-workers-claim-one-job', ['background work, on worker2', 'the same work']],
  ['worker-overwrites-request', ['caption: ""', 'Write only the fields']],
  ['write-skew-report', ['bob.role: "owner"', 'does not help', 'SERIALIZABLE']],
];

test.for(RACES)('%s fails, and says why', async ([name, parts]) => {
  const report = await explain(`${name}/sim.js:checks`);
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
  expect(await explain(simulation, ...accept('width'))).toContain(": caption in GET /photos/*']");
  const search = [...EXPERIMENTS, '--seeds', '2', ...accept('caption')];
  expect(await fuzz(`${FOLDER}/${simulation}`, search)).toMatchObject({ violated: [] });
});

const DESIGNS: Record<string, string> = {
  'busy-refusal': 'got 503',
  'minute-flush': 'POST /views and overlapping',
  'new-item': 'GET /uploads/* this run slug: none',
  'parallel-jobs': 'POST /points and overlapping',
  'recounted-likes': 'only in part',
  'ship-or-cancel': 'ship-or-cancel.js:9',
  'socket-votes': 'Two overlapping requests SEND /polls vote',
};

describe.for(Object.keys(DESIGNS))('%s', (name) => {
  test('fails with its bug', async () => {
    expect(await explain(`designs/sim.js:${name}`)).toContain(DESIGNS[name]);
  });

  test('passes without it', async () => {
    expect(await fuzz(`${FOLDER}/designs/sim.js:${name}-fixed`, EXPERIMENTS)).toEqual(PASSED);
  });
});
