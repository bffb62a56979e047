import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

import { requireBuild } from './cli.ts';

const ROOT = join(import.meta.dirname, '../..');
const page = readFileSync(join(ROOT, 'docs/guides/ci.md'), 'utf8');
const [pullRequest, nightly, failure] = [...page.matchAll(/```shell\n([^]*?)```/g)].map(
  ([, block]) => block!.trim().split('\n'),
);

let folder = '';
beforeAll(() => {
  requireBuild();
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-suite-'));
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Runs a command of the guide, by default with a single seed in place of a long range. */
function follow(
  line: string,
  isShort = true,
): { readonly status: number | null; readonly stdout: string } {
  const command = line
    .replace(/\s+#.*/, '')
    .replace(/--seeds 1\.\.\d\d+/, isShort ? '--seeds 1..1 --workers 1' : '$&');
  const args = command.split(' ').slice(2);
  return spawnSync(process.execPath, [join(ROOT, 'bin/splitbrain.js'), ...args], {
    cwd: folder,
    env: { ...process.env, NO_COLOR: '1', GITHUB_ACTIONS: 'false' },
    encoding: 'utf8',
  });
}

it('the pull request job passes, and writes one JUnit suite for each scenario', () => {
  expect(pullRequest!.map((line) => follow(line, false).status)).toEqual([0]);
  const report = readFileSync(join(folder, 'junit.xml'), 'utf8');
  for (const name of ['raft', 'redlock', 'zookeeper', '2pc', 'tcc', 'sequential', 'causal'])
    expect(report).toContain(`<testsuite name="${name}"`);
});

it('the nightly job finds no violation, although one seed may not cover every fault', () => {
  expect([0, 2]).toContain(follow(nightly![0]!).status);
});

it('a failure is reproduced from the name, the seed and the overrides', () => {
  const [search, replay] = failure!.map((line) => follow(line));
  expect([search!.status, replay!.status]).toEqual([1, 1]);
  const command = failure![1]!.replace(/\s+#.*/, '');
  const [, hash] = /--expect (\w+)/.exec(search!.stdout)!;
  expect(search!.stdout).toContain(`${command} --expect ${hash!}`);
  expect(replay!.stdout).toContain(`trace ${hash!}`);
});
