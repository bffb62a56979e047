import { afterAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

workshop.write(
  'idle.sim.mjs',
  `import { simulation } from 'splitbrain';
export default simulation({ name: 'idle', nodes: { n: [() => ({}), 3] }, faults: 'default' });`,
);

it('--set faults=[...] replaces the random faults of a simulation', async () => {
  const change = 'faults=[{at: 1s, kind: kill, target: n1, for: 300ms}]';
  const { stdout } = await workshop.cli(['run', 'idle.sim.mjs', '--json', '--set', change]);
  expect(JSON.parse(stdout).runs[0].faults).toHaveLength(1);
});

it('--set liveness asks for a check, even with the default bound', async () => {
  expect((await workshop.cli(['run', 'idle.sim.mjs', '--set', 'liveness=10s'])).code).toBe(2);
});

it.each([
  [['--set', 'seed=7'], '--seeds'],
  [['--no-shrink', '--shrink-time', '1s'], '--shrink-time'],
])('fuzz %j still runs, with a warning', async (flags, named) => {
  const { code, stderr } = await workshop.cli([
    'fuzz',
    'idle.sim.mjs',
    '--seeds',
    '1',
    '-j',
    '0',
    ...flags,
  ]);
  expect([code, stderr]).toEqual([0, expect.stringContaining(named)]);
});
