import { afterAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const SEARCH = ['--strategy', 'systematic', '--no-shrink', '--json'];

it('finds a bug in a script with any number of workers, and replays and shrinks it', async () => {
  const file = workshop.write(
    'order.yaml',
    `protocol: commit
bug: unilateral-abort
topology: { servers: 3, clients: 1 }
duration: 2s
script: [{ at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 7 } }]
`,
  );
  const search = async (workers: string) =>
    JSON.parse(
      (await workshop.cli(['fuzz', file, ...SEARCH, '--seeds', '40', '--bail', '-j', workers]))
        .stdout,
    );
  const { buckets } = await search('2');
  expect((await search('0')).buckets).toEqual(buckets);
  const { seed, hash, property } = buckets[0];
  for (const run of [
    ['run', file, '--seed', seed],
    ['replay', file, '--seed', seed],
    ['replay', 'last-failed'],
  ])
    expect((await workshop.cli([...run, '--json'])).stdout).toContain(hash);
  await workshop.cli(['shrink', file, '--seed', seed, '-o', 'small.yaml']);
  expect((await workshop.cli(['run', 'small.yaml'])).stdout).toContain(property);
});
