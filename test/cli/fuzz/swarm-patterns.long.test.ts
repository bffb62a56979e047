import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const FLAGS = ['--no-shrink', '--no-state', '--workers', '0'];

// The guide for changing a rule covers the other pattern.
it('finds a vote that is decided by a stale log position', async () => {
  const file = join(import.meta.dirname, '../../../examples/raft-stale-vote.ts');
  const { stdout } = await workshop.fresh([
    'fuzz',
    file,
    '--swarm',
    '--seeds',
    '57..57',
    '--bail',
    ...FLAGS,
  ]);
  expect(stdout).toContain('stale-vote: leader-completeness');
});

it('passes correct Raft, and suggests --swarm only to a campaign without it', async () => {
  const swarm = await workshop.cli(['fuzz', 'raft-defaults', '--swarm', '--seeds', '3', ...FLAGS]);
  const plain = await workshop.cli(['fuzz', 'raft-defaults', '--seeds', '2', ...FLAGS]);
  expect([swarm.code, plain.code]).toEqual([0, 0]);
  expect(swarm.stdout).not.toContain('--swarm');
  expect(plain.stdout).toContain('--swarm');
});
