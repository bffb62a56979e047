// A scenario with an expected and an unexpected violation.
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { parse } from 'yaml';

import { withoutThreads, Workshop } from '../../e2e/cli.ts';

const BOTH = `
name: both
title: a holder that ignores a suspended session
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 2 }
config: { onSuspended: keep, holds: { c1: 14500ms }, resourceTimeout: 3s }
network: { latency: [1ms, 2ms], fifo: true }
duration: 30s
liveness: 15s
script:
  - { id: s1, at: 2020ms, client: c1, do: increment, key: x }
  - { id: s2, at: 2300ms, client: c2, do: increment, key: x }
faults:
  - { id: cut, when: { mark: acquired, node: c1 }, after: 500ms, kind: partition, groups: [[c1], [z1, z2, z3, c2]], for: 15s }
properties: { mutual-exclusion-belief: violated, mutual-exclusion-effect: violated, no-lost-update: violated }
`;
const SIGNATURE = 'belief-within-grant';

const shop = new Workshop(withoutThreads);
afterAll(() => shop.remove());

it('is shrunk to the unexpected one, saved as it is written, and fixed when that is gone', async () => {
  shop.write('both.yaml', BOTH);
  expect((await shop.cli('shrink both.yaml --runs 3')).stdout).toContain(`both: ${SIGNATURE} `);
  await shop.cli('corpus add both.yaml');
  const [entry, pinned] = ['yaml', 'expect.json'].map((end) => shop.path(`corpus/both.${end}`));
  expect(JSON.parse(readFileSync(pinned!, 'utf8'))).toMatchObject({ signature: SIGNATURE });
  expect(parse(readFileSync(entry!, 'utf8'))).toEqual({ ...parse(BOTH), seed: '1' });
  writeFileSync(entry!, BOTH.replace('onSuspended: keep', 'onSuspended: assume-lost'));
  expect((await shop.cli('corpus verify --effort 0.01')).stdout).toContain('both: fixed');
});
