import { fileURLToPath } from 'node:url';

import { afterEach, beforeEach, expect, it } from 'vitest';

import { locate } from '../services/define/service-runs.ts';
import { Workshop } from './cli.ts';

let shop: Workshop;

beforeEach(() => {
  shop = new Workshop();
});
afterEach(() => {
  shop.remove();
});

const quotePath = (file: string): string => JSON.stringify(fileURLToPath(locate(file)));

it('exits with 2 for a service that only fails, until the file expects the status', async () => {
  const scenario = `name: api
services:
  api: { entry: ${quotePath('api.mjs')}, env: { POST: 409 } }
clients: { entry: ./client.mjs }
model: none
`;
  shop.write('api.yaml', scenario);
  shop.write(
    'client.mjs',
    `export async function client({ http, record, wait }) {
  await wait('100ms');
  record('reserve').ok((await http.post('api', '/seats')).status);
  for (;;) await wait('1m');
}`,
  );
  const failing = await shop.fresh(['run', 'api.yaml']);
  expect(failing.code).toBe(2);
  expect(failing.stdout).toContain('1 response (4xx: 1)');
  shop.write('api.yaml', `${scenario}duration: 5s\nexpectedStatuses: [409]\n`);
  const expected = await shop.fresh(['run', 'api.yaml', '--json']);
  expect(expected.code).toBe(0);
  expect(JSON.parse(expected.stdout)).toMatchObject({
    runs: [{ services: { responses: { '4xx': 1 }, unfinishedClients: ['client1'], exits: [] } }],
  });
});

it('ends a campaign at once if a service throws when it starts', async () => {
  shop.write('api.mjs', `throw new Error('no configuration');`);
  shop.write(
    'client.mjs',
    `export const client = ({ http }) => http.get('api', '/').catch(() => {});`,
  );
  shop.write(
    'api.yaml',
    'name: api\nservices:\n  api: { entry: ./api.mjs }\nclients: { entry: ./client.mjs }\nmodel: none\n',
  );
  const { code, stdout } = await shop.fresh('fuzz api.yaml --seeds 1000000 --workers 1');
  expect(code).toBe(1);
  expect(stdout).toContain('api failed to start');
  expect(stdout).toContain('npx splitbrain replay api.yaml');
});
