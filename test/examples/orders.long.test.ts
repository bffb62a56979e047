import { expect, it } from 'vitest';

import { splitbrain } from './splitbrain.ts';

it('the profile auto finds that the service cannot restart after a kill during a write', async () => {
  const text = splitbrain('run', 'examples/orders.sim.js:orders', '--seed', '26', '--no-files');
  await expect(text).toMatchFileSnapshot('orders-failure.txt');
});

it('the fixed service keeps every accepted order', () => {
  const text = splitbrain(
    'fuzz',
    'examples/orders.sim.js:orders-fixed',
    '--seeds',
    '20',
    '--no-state',
    '--no-files',
    '-j',
    '0',
  );
  expect(text).toContain('20 passed, 0 failed, 0 inconclusive');
});
