import { describe, expect, it } from 'vitest';

import { http, redis } from '../../../src/api/services.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import type { Definition } from '../define/service-runs.ts';
import { app, define, job, listProblems, PROGRAMS, run, runSeed } from './support.ts';

const countStarts = ({ world }: RunResult): number =>
  world.simulation.hosts.find(({ name }) => name === 'seed')!.boots;

/** The job stores a random number. Each run reads the list and then appends to it. */
function createSeeded(options: Parameters<typeof redis>[0], seen: unknown[]): Definition {
  return {
    services: { cache: redis(options), seed: job({ dependsOn: ['cache'] }, { STORE: 'cache' }) },
    async client(context) {
      seen.push(await context.redis('cache', 'LRANGE', 'seed', 0, -1));
      await context.redis('cache', 'RPUSH', 'seed', 'from a run');
    },
  };
}

describe('jobs', () => {
  it.each(['snapshots', 'everysec'] as const)(
    'run once for all seeds (%s)',
    async (persistence) => {
      const seen: unknown[] = [];
      const subject = await define(createSeeded({ persistence }, seen));
      await runSeed(subject, '1');
      const second = await runSeed(subject, '2');
      const alone = await runSeed(await define(createSeeded({ persistence }, seen)), '2');
      expect(countStarts(second)).toBe(0);
      expect(seen[0]).toHaveLength(1);
      expect(seen).toEqual([seen[0], seen[0], seen[0]]);
      expect(second.hash).toBe(alone.hash);
    },
  );

  it.each([
    ['a volume', 'files', /^seed 0\./],
    ['a project folder', PROGRAMS, /^app\.cjs,clients\.mjs,.*seed.* 0\./],
  ])('leave their files in %s for every seed', async (_, source, expected) => {
    const seen: unknown[] = [];
    const volumes = { '/data': source };
    const subject = await define({
      services: {
        seed: job({ volumes }, { FOLDER: '/data' }),
        api: app({ volumes, dependsOn: ['seed'] }),
      },
      client: async ({ http }) => void seen.push((await http.get('api', '/files')).body),
    });
    await runSeed(subject, '1');
    expect(countStarts(await runSeed(subject, '2'))).toBe(0);
    expect(seen[0]).toMatch(expected);
    expect(seen[1]).toBe(seen[0]);
  });

  it('run in each run if the server does not persist', async () => {
    const seen: unknown[] = [];
    expect(countStarts(await run(createSeeded({ persistence: 'none' }, seen)))).toBe(1);
    expect(seen[0]).toHaveLength(1);
  });

  it('run in each run if they call a mock, which sees one call', async () => {
    let calls = 0;
    const mock = http({ 'GET /': () => ({ body: (calls += 1) }) });
    await run({ services: { mock, seed: job({}, { CALL: 'http://mock/' }) } });
    expect(calls).toBe(1);
  });

  it('run in each run if they depend on a service', async () => {
    const seed = job({ dependsOn: ['api'] }, { CALL: 'http://api:3000/' });
    const result = await run({ services: { api: app(), seed } });
    expect(listProblems(result)).toEqual({});
    expect(countStarts(result)).toBe(1);
  });
});
