import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';

import { Workshop, type CliResult } from './cli.ts';
import { checkArguments } from './suggestions.ts';

const SUITES = ['2pc', 'causal', 'leaderless', 'raft', 'redlock', 'sequential', 'tcc', 'zookeeper'];

const page = readFileSync(join(import.meta.dirname, '../../docs/guides/ci.md'), 'utf8');
const [pullRequest, nightly, failure] = [...page.matchAll(/```shell\n([^]*?)```/g)].map(
  ([, block]) => block!.trim().replaceAll(/ +#.*/g, '').split('\n'),
);

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

/** Runs a command of the guide. A campaign runs only its first seeds, in this thread. */
function follow(line: string): Promise<CliResult> {
  const command = line.replace(/--seeds 1\.\.\d+/, '--seeds 2 -j 0');
  return workshop.cli(command.split(' ').slice(2), { env: { GITHUB_ACTIONS: 'false' } });
}

it('the pull request job passes the eight suites, also beside a source folder named core', async () => {
  mkdirSync(workshop.path('core'));
  expect(pullRequest).toHaveLength(1);
  const { code, stdout } = await follow(`${pullRequest![0]!} --json`);
  const { tally } = JSON.parse(stdout);
  expect(code).toBe(0);
  expect(Object.keys(tally.goals).sort()).toEqual(SUITES);
  const report = readFileSync(workshop.path('junit.xml'), 'utf8');
  for (const name of SUITES) expect(report).toContain(`<testsuite name="${name}"`);
});

it('the nightly job has valid arguments', async () => {
  expect((await checkArguments(nightly![0]!.split(' ').slice(2))).code).toBe(0);
});

it('a failure is reproduced from the name, the seed and the overrides', async () => {
  const search = await follow(failure![0]!);
  const replay = await follow(failure![1]!);
  expect([search.code, replay.code]).toEqual([1, 1]);
  const [, hash] = /--expect (\w+)/.exec(search.stdout)!;
  expect(search.stdout).toContain(`${failure![1]!} --expect ${hash!}`);
  expect(replay.stdout).toContain(`trace ${hash!}`);
});
