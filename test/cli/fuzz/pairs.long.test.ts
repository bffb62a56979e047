import { afterAll, beforeAll, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
});
afterAll(() => {
  shop.remove();
});

const fuzzPairs = (...args: string[]) =>
  shop.cli(['fuzz', ...args, '--depth', '2', '--workers', '0', '--no-shrink']);

it('gives a shard its share of the pairs', async () => {
  const file = shop.write(
    'one.yaml',
    `protocol: replication
topology: { servers: 2, clients: 1 }
duration: 20ms
script: [{ at: 1ms, client: c1, do: write, key: x, value: 1 }]
faults: { weights: { drop: 1, kill-one: 1 } }
`,
  );
  const { stdout } = await fuzzPairs(file, '--shard', '2/2');
  const shares = [...stdout.matchAll(/(\d+)%\n/g)].map(([, share]) => Number(share));
  expect(Math.abs(shares.at(-1)! - 50)).toBeLessThan(10);
});
