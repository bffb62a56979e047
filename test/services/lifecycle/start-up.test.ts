import { describe, expect, it } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { summarizeServices } from '../../../src/services/checks/service-summary.ts';
import { compileServicesFile } from '../../../src/services/define/service-file.ts';
import type { Service } from '../../../src/services/project/service.ts';
import type { Definition } from '../define/service-runs.ts';
import { app, callApi, job, listProblems, PROGRAMS, run, runSeed } from './support.ts';

/** Returns the length of the set-up in whole seconds. */
async function measureSetup(services: NonNullable<Definition['services']>): Promise<number> {
  const result = await run({ services });
  expect(listProblems(result)).toEqual({});
  return Math.floor(result.world.simulation.originUs / 1_000_000);
}

describe('readiness', () => {
  const slow = { LISTEN_MS: '1000', HEALTHY_MS: '2000' };

  it.each<[string, Service['ready'] & object, number]>([
    ['an open port by default', {}, 1],
    ['a given port', { port: 3000 }, 1],
    ['an HTTP status', { http: '/health' }, 2],
    ['a log line', { log: 'warmed up' }, 3],
    ['a command', { command: ['node', `${PROGRAMS}check.cjs`] }, 2],
  ])('waits for %s', async (_, ready, seconds) => {
    expect(await measureSetup({ api: app({ ready }, slow) })).toBe(seconds);
  });

  it('waits until a worker is idle', async () => {
    const worker = app({ dependsOn: ['cache'] }, { LISTEN_MS: 'never', NEEDS: 'cache:6379' });
    expect(await measureSetup({ cache: redis(), worker })).toBe(1);
  });

  it('waits for the last step of a command', async () => {
    const api = { command: 'sleep 7 && node app.cjs', cwd: PROGRAMS, dependsOn: [] };
    expect(await measureSetup({ api })).toBe(7);
  });

  it('does not count probes as requests', async () => {
    const { world } = await run({ services: { api: app({ ready: { http: '/health' } }, slow) } });
    expect(summarizeServices(world.simulation)?.responses).toEqual({});
  });
});

describe('start order', () => {
  it.each([
    ['ready', 4],
    ['started', 2],
  ] as const)('follows the condition %s', async (condition, seconds) => {
    const env = { LISTEN_MS: '2000' };
    const api = app({ dependsOn: { config: condition } }, env);
    expect(await measureSetup({ api, config: app({ replicas: 2 }, env) })).toBe(seconds);
  });

  it('counts fault times and the duration from the end of set-up', async () => {
    const result = await run({
      services: { api: app({ ready: {} }, { LISTEN_MS: '3000' }) },
      faults: [{ at: '300ms', kind: 'pause', target: 'api', for: '100ms' }],
      client: callApi,
    });
    expect(listProblems(result)).toEqual({});
    expect(result.faults).toMatchObject([{ startUs: 300_000, endUs: 400_000 }]);
    expect(result.virtualUs).toBe(1_000_000);
    expect(result.trace.row(result.trace.rows - 1).timeUs).toBe(1_000_000);
  });

  it('keeps random faults away from jobs, and reports no exit for them', async () => {
    const result = await run({
      services: { migrate: job(), api: app({ dependsOn: ['migrate'] }) },
      faults: { weights: { 'kill-one': 1 } },
      duration: '10s',
    });
    expect(new Set(result.faults.flatMap(({ targets }) => targets))).toEqual(new Set(['api']));
    expect(result.notes).toEqual([]);
  });

  it('checks rules although a job never ran in this simulation', async () => {
    const services = { migrate: job(), api: app() };
    const result = await run({ services, always: { never: () => false } });
    expect(listProblems(result)).toHaveProperty('never');
  });
});

describe('setup', () => {
  const services = { api: app({}, { LISTEN_MS: '500' }) };

  it('runs once, and passes its result to clients and invariants', async () => {
    let calls = 0;
    const seen: unknown[] = [];
    const result = await run({
      services,
      async setup({ http }) {
        calls += 1;
        return { status: (await http.get('api', '/')).status };
      },
      clients: 2,
      async client(context) {
        seen.push(context.data);
        await callApi(context);
      },
      invariants: { 'has the data': ({ data }) => void seen.push(data) },
      faults: [{ at: '500ms', kind: 'kill', target: 'client1', for: '100ms' }],
    });
    expect(listProblems(result)).toEqual({});
    expect(calls).toBe(1);
    expect(seen).toEqual(Array.from({ length: 4 }, () => ({ status: 200 })));
  });

  it('does not fire triggers or count as a successful request', async () => {
    const result = await run({
      services,
      setup: ({ http }) => http.get('api', '/'),
      client: async ({ http }) => void (await http.get('api', '/missing')),
      faults: [{ when: { request: 'GET /' }, kind: 'kill', target: 'api', mayMiss: true }],
    });
    expect(result.faults).toMatchObject([{ state: 'waiting' }]);
    expect(listProblems(result)['coverage']).toContain('no request succeeded');
  });

  it('needs no clients', async () => {
    let status = 0;
    await run({ services, setup: async ({ http }) => ({ status } = await http.get('api', '/')) });
    expect(status).toBe(200);
  });

  it('can be exported by a clients file', async () => {
    const text = `name: test
services: { api: { entry: app.cjs, env: { LISTEN_MS: 500 } } }
clients: { entry: clients.mjs }
duration: 1s`;
    const { scenario, protocol } = compileServicesFile(text, `${PROGRAMS}test.yaml`);
    const subject = { document: scenario, file: 'test', protocols: { test: protocol } };
    expect(listProblems(await runSeed(subject, '1'))).toEqual({});
  });
});
