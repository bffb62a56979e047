import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';

import { Workshop } from './cli.ts';

const entry = fileURLToPath(
  new URL('../services/adapters/programs/maelstrom-node.cjs', import.meta.url),
);

it('--time names a node that never waits', () => {
  const shop = new Workshop();
  onTestFinished(() => shop.remove());
  const adapter = {
    contract: 'store',
    entry,
    timeout: '100ms',
    maelstrom: { workload: 'lin-kv' },
    env: { WORKLOAD: 'lin-kv', MODE: 'spins' },
  };
  shop.write(
    'spins.mjs',
    `import { simulation } from 'splitbrain';
    export default simulation(${JSON.stringify({ name: 'spins', adapter })});`,
  );
  const fuzz = (seconds: number) => {
    const args = ['--seeds', '7..9', '-j', '0', '--time', `${seconds}s`, '--json'];
    const { code, stdout } = shop.spawned(['fuzz', 'spins.mjs', ...args]);
    expect(code).toBe(2);
    return JSON.parse(stdout) as { reasons: string[]; cutOffSeeds: string[] };
  };
  // On a slow machine, the time is up before the loop begins.
  let result = fuzz(3);
  if (result.reasons.length === 1) result = fuzz(25);
  expect(result.cutOffSeeds).toEqual(['7']);
  expect(result.reasons[0]).toMatch(/seed 7 .*n1 ran .* without waiting.*EVENT_SECONDS/);
});
