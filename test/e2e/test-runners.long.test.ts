import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { requireBuild } from './cli.ts';

const EXAMPLE = fileURLToPath(new URL('../examples/node-test.mjs', import.meta.url));

beforeAll(requireBuild);

function nodeTest(env: Record<string, string>): { status: number | null; stdout: string } {
  const inherited = { ...process.env, CI: 'true', ...env };
  // Otherwise the nested node:test run would report to the outer one.
  delete (inherited as Record<string, string | undefined>)['NODE_TEST_CONTEXT'];
  const { status, stdout } = spawnSync(process.execPath, ['--test', EXAMPLE], {
    encoding: 'utf8',
    env: inherited,
  });
  return { status, stdout };
}

describe('plain node:test', () => {
  it('shows the failure and its reproduce command', () => {
    const { status, stdout } = nodeTest({ BROKEN: '1' });
    expect(status).toBe(1);
    expect(stdout).toMatch(/leader-killed › promise-after-durable.* {3}seed \d/);
    expect(stdout).toEqual(matchMessage(/faults \d+ -> \d+/));
    expect(stdout).toMatch(/Reproduce {3}SPLITBRAIN_SEED=\d node .*--test --test-name-pattern/);
  });
});
