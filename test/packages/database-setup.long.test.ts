import { describe, expect, test } from 'vitest';

import { mysql, postgres } from '../../src/api/services.ts';
import type { Service } from '../../src/services/project/service.ts';
import { run } from '../services/lifecycle/support.ts';

const entry = new URL('programs/late-tables.cjs', import.meta.url);

describe.each([
  ['postgres', () => postgres({ server: true })],
  ['mysql', () => mysql()],
])('a service that listens before it has created its tables in %s', (kind, createServer) => {
  /** Returns the status of the first request, and the length of the set-up in whole seconds. */
  async function start(options: Service = {}): Promise<unknown[]> {
    let status: number | undefined;
    const { world } = await run({
      services: { db: createServer(), api: { entry, argv: [kind], dependsOn: ['db'], ...options } },
      async client({ http }) {
        ({ status } = await http.get('api', '/'));
      },
    });
    return [status, Math.floor(world.simulation.originUs / 1_000_000)];
  }

  test('is ready when it has them', async () => {
    expect(await start()).toEqual([200, 0]);
  });

  test('is ready when its own health check says so', async () => {
    expect(await start({ ready: { port: 3000 } })).toEqual([500, 0]);
  });

  test('is ready after 10 s, or at its timeout, if it never stops querying', async () => {
    const argv = [kind, 'poll'];
    expect(await start({ argv })).toEqual([200, 10]);
    expect(await start({ argv, ready: { timeout: '2s' } })).toEqual([200, 2]);
  });
});
