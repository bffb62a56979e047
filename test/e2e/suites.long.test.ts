import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const QUIET = '--no-shrink --no-state --no-files -j 0 --json --verify-determinism 0';

async function runJson(line: string) {
  const { code, stdout } = await workshop.cli(line.split(' '));
  return { code, ...JSON.parse(stdout) };
}

// Each seed shows the bug in its suite.
it.each([['raft', 'term-behind-log', 417]])('`fuzz %s` finds %s', async (suite, bug, seed) => {
  expect(
    (await runJson(`fuzz ${suite} --set bug=${bug} --seeds ${seed}..${seed} ${QUIET}`)).code,
  ).toBe(1);
});

it('`run` and `replay` repeat a seed of a suite', async () => {
  const target = 'raft --set bug=expiry-is-failure';
  const { buckets } = await runJson(`fuzz ${target} --seeds 90..90 ${QUIET}`);
  for (const command of ['run --no-files', 'replay'])
    expect(
      (await runJson(`${command} ${target} --seed ${buckets[0].seed} --json`)).runs[0].hash,
    ).toBe(buckets[0].hash);
});

it("`fuzz raft` finds Figure 8 in a user's rule, with a safety check", async () => {
  workshop.write(
    'old-terms.mjs',
    `import { extendProtocol } from 'splitbrain';
export const oldTerms = extendProtocol('raft', {
  name: 'old-terms',
  subclass: (Raft) => class extends Raft { mayCommitByCounting() { return true; } },
});`,
  );
  const line = `fuzz raft --protocol old-terms.mjs --set protocol=old-terms --seeds 4..4 --bail ${QUIET}`;
  const { buckets } = JSON.parse((await workshop.cli(line)).stdout);
  expect(buckets[0].property).toBe('leader-completeness');
});

it('`fuzz zookeeper` finds a client that ignores the loss of its session', async () => {
  workshop.write(
    'never-loses.mjs',
    `import { extendProtocol } from 'splitbrain';
export const neverLoses = extendProtocol('zookeeper', {
  name: 'never-loses',
  subclass: (Lock) => class extends Lock { losesLock() { return false; } },
});`,
  );
  const line = `fuzz zookeeper --protocol never-loses.mjs --set protocol=never-loses --seeds 30..30 --bail ${QUIET}`;
  const { buckets } = JSON.parse((await workshop.cli(line)).stdout);
  expect(buckets[0].property).toMatch(/belief/);
});

it.each([
  ['config.presume=nothing', /presume: nothing/],
  ['topology.servers=6', /servers: 6/],
])('a suite keeps --set %s in every run', async (change, pattern) => {
  for (const seed of [1, 2]) {
    await workshop.cli(`run 2pc --set ${change} --seed ${seed}`.split(' '));
    const folder = readFileSync(workshop.path('.splitbrain', 'runs', 'last'), 'utf8').trim();
    const record = JSON.parse(readFileSync(workshop.path(folder, 'run.json'), 'utf8'));
    expect(record.scenarioText).toMatch(pattern);
  }
});
