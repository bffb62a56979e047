import { afterAll, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const FLAGS = ['--no-shrink', '--no-state', '--workers', '0'];

it('passes correct Raft, and suggests --swarm only to a campaign without it', async () => {
  const swarm = await workshop.cli(['fuzz', 'raft-defaults', '--swarm', '--seeds', '3', ...FLAGS]);
  const plain = await workshop.cli(['fuzz', 'raft-defaults', '--seeds', '2', ...FLAGS]);
  expect([swarm.code, plain.code]).toEqual([0, 0]);
  expect(swarm.stdout).not.toContain('--swarm');
  expect(plain.stdout).toContain('--swarm');
});
