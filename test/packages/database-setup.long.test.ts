// A service that listens before it has created its tables.
import { expect, test } from 'vitest';

import { mysql, postgres } from '../../src/api/services.ts';
import type { Service } from '../../src/services/project/service.ts';
import { run } from '../services/lifecycle/support.ts';

const entry = new URL('programs/late-tables.cjs', import.meta.url);

const SERVERS = { postgres: () => postgres({ server: true }), mysql: () => mysql() };

/** Returns the status of the first request, and the length of the set-up in whole seconds. */
async function start(kind: keyof typeof SERVERS, options: Service = {}): Promise<unknown[]> {
  let status: number | undefined;
  const { world } = await run({
    services: { db: SERVERS[kind](), api: { entry, argv: [kind], dependsOn: ['db'], ...options } },
    async client({ http }) {
      ({ status } = await http.get('api', '/'));
    },
  });
  return [status, Math.floor(world.simulation.originUs / 1_000_000)];
}

test.for(['postgres', 'mysql'] as const)('it is ready when it has them in %s', async (kind) => {
  expect(await start(kind)).toEqual([200, 0]);
});

test('it is ready when its own health check says so', async () => {
  expect(await start('postgres', { ready: { port: 3000 } })).toEqual([500, 0]);
});

test('it is ready at its timeout if it never stops querying', async () => {
  const argv = ['mysql', 'poll'];
  expect(await start('mysql', { argv, ready: { timeout: '2s' } })).toEqual([200, 2]);
});
