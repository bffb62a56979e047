import { mkdirSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { Workshop } from '../e2e/cli.ts';

let shop: Workshop;
beforeEach(() => {
  shop = new Workshop();
  mkdirSync(shop.path('scenarios'));
});
afterEach(() => {
  shop.remove();
});

async function listNames(word: string, scenario: string): Promise<string[]> {
  const { stdout } = await shop.cli(['list', word, scenario, '--json']);
  return Object.keys(JSON.parse(stdout).subjects[0][word]);
}

it('lists only the faults that can act on a named scenario', async () => {
  shop.write('three.yaml', 'protocol: raft\ntopology: { servers: 3 }\n');
  const names = await listNames('faults', 'three.yaml');
  expect(names).toEqual(expect.arrayContaining(['kill', 'partition', 'messages']));
  for (const name of ['ring', 'dns-failure', 'add-member']) expect(names).not.toContain(name);
});

it('lists the metrics, properties and bugs of a suite', async () => {
  expect(await listNames('metrics', 'raft')).toContain('availability');
  expect(await listNames('properties', 'raft')).toContain('linearizable');
  expect(await listNames('bugs', 'raft')).toContain('half-is-enough');
  expect(await listNames('bugs', 'redlock')).not.toContain('double-vote');
});

it("starts with the project's own subject, and then lists everything", async () => {
  shop.write('scenarios/zebra.yaml', 'protocol: redlock\n');
  const { stdout } = await shop.cli(['list', 'properties']);
  expect(stdout.split('\n')[0]).toContain('zebra');
  expect(stdout).toMatch(/^raft /m);
  expect((await shop.cli(['list'])).stdout.split('\n')[0]).toContain('zebra');
});

it('still lists everything if the project does not load', async () => {
  shop.write('scenarios/broken.yaml', 'protocol: nothing\n');
  const { code, stdout, stderr } = await shop.cli(['list', 'faults']);
  expect(code).toBe(0);
  expect(stdout).toContain('power-loss');
  expect(stderr).toContain('broken.yaml');
});

it('rejects a scenario after a search term', async () => {
  expect((await shop.cli(['list', 'lock', 'raft'])).code).toBe(64);
});

it("lists the project's simulation before the bundled scenarios", async () => {
  shop.write(
    'splitbrain.sim.mjs',
    `import { simulation } from 'splitbrain';
export default simulation({ name: 'zebra', nodes: { n: () => ({ onMessage() {} }) } });`,
  );
  expect((await shop.cli(['list'])).stdout.split('\n')[0]).toContain('zebra');
});
