// Verdicts that follow from the calls and the responses of a service, and from no name.
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

import { cliIn } from '../../e2e/cli.ts';
import { EXPERIMENTS, fuzz, ROOT, selectExperiment } from '../../renaming/verdicts.ts';

const FILE = 'test/experiments/behaviour/behaviour.sim.js';
const UNTIL_FAILURE = [...EXPERIMENTS, '--bail'];
const ONE_SEED = ['--seeds', '1'];

test.for<[string, string[], string[]]>([
  ['marked-but-charged', ['requests-atomic'], UNTIL_FAILURE],
  ['unused-key', [], EXPERIMENTS],
  ['undone', [], EXPERIMENTS],
  ['ignores-outage', ['requests-atomic'], UNTIL_FAILURE],
  ['reports-outage', [], EXPERIMENTS],
  ['counts-tries', [], selectExperiment(1)],
  ['counts-failures', [], selectExperiment(2)],
  ['get-that-writes', ['requests-linearizable'], UNTIL_FAILURE],
  ['grpc-hangs', ['no-hung-requests'], ONE_SEED],
  ['grpc-streams', [], ONE_SEED],
])('%s violates %j', async ([name, violated, search]) => {
  expect(await fuzz(`${FILE}:${name}`, search)).toEqual({ exitCode: violated.length, violated });
});

test('a value that background work keeps changing is named, and makes the run inconclusive', async () => {
  const run = ['run', `${FILE}:never-at-rest`, '--seed', '1.e2', '--no-files'];
  const { code, stdout } = await cliIn(ROOT, run);
  expect(code).toBe(2);
  expect(stdout).toContain('0 passed, 0 failed');
  expect(stdout).toContain('GET /orders keeps changing');
});

test('an unrelated write to a mock does not let a stale value pass by expiring', async () => {
  const run = ['run', `${FILE}:stale-cache-with-heartbeat`, '--seed', '1.e4', '--no-files'];
  const { code, stdout } = await cliIn(ROOT, run);
  expect(code).toBe(1);
  expect(stdout).toContain('requests-linearizable');
});

test('a count of attempts hides no repeated write, and a saved run is known at both its places', async () => {
  using corpus = mkdtempDisposableSync(join(tmpdir(), 'splitbrain-'));
  const file = `${FILE}:counts-signups-twice`;
  const options = ['--seed', '1.e1', '--expect', 'violated', '--dir', corpus.path, '--json'];
  const { violations } = JSON.parse(
    (await cliIn(ROOT, ['corpus', 'add', file, ...options])).stdout,
  );
  expect(violations.map(({ place }) => place.data)).toEqual([
    expect.arrayContaining(['signups in GET /orders']),
    ['points in api:relay.db.totals'],
  ]);
  const search = [...selectExperiment(1), '--known', corpus.path];
  expect(await fuzz(file, search)).toMatchObject({ exitCode: 0 });
});
