import { describe, expect, it } from 'vitest';

import { http, redis } from '../../../src/api/services.ts';
import type { FaultReport } from '../../../src/sim/faults/fault.ts';
import type { FaultPlan } from '../../../src/services/testing/fault-plan.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { program, runFaults } from './service-faults.ts';

describe('error-responses', () => {
  it.each([
    [{}, '503 1'],
    [{ status: 429, retryAfter: '1m' }, '429 60'],
    [{ retryAfterFormat: 'date' }, '503 Thu, 01 Jan 2026 00:00:02 GMT'],
  ])('%j refuses a request without running its handler', async (keys, expected) => {
    const pay = http({ 'POST /charges': { status: 201 } }, { latencyMs: 200 });
    const seen: string[] = [];
    const when = { request: 'POST /charges', on: 'sent' };
    const { report } = await runFaults(
      [{ kind: 'error-responses', target: 'pay', when, for: '100ms', ...keys }],
      {
        services: { pay },
        async client({ http }) {
          while (seen.length < 2) {
            const { status, headers } = await http.post('pay', '/charges', {});
            seen.push(`${status} ${String(headers['retry-after'])}`);
          }
        },
      },
    );
    expect(seen).toEqual([expected, '201 undefined']);
    expect([report.effect, pay.done().length]).toEqual([1, 1]);
  });
});

describe('move-slot', () => {
  it.each([
    [{ at: '500ms' }, 'b', 'cache1'],
    [{ at: '500ms', key: 'c', for: '500ms' }, 'c', 'cache2'],
    [{ when: { request: 'GET a', to: 'cache3' } }, 'a', 'cache3'],
  ])('%j moves the slot of %s', async (keys, key, source) => {
    const seen: unknown[] = [];
    const { report, text } = await runFaults([{ kind: 'move-slot', target: 'cache', ...keys }], {
      services: { cache: redis({ cluster: 3 }) },
      async client({ redis, wait }) {
        await redis('cache', 'SET', 'b', 'kept');
        await redis('cache', 'GET', 'a');
        await wait('2s');
        seen.push(await redis(source, 'GET', key).catch(String), await redis('cache', 'GET', 'b'));
      },
    });
    expect(seen).toEqual([expect.stringContaining('MOVED'), 'kept']);
    expect(report).toMatchObject({ effect: 1, targets: [source] });
    expect(text).toContain(`"${key}"`);
  });
});

it.each([
  [{ kind: 'error-responses', target: 'api' }, 'faults[0].target'],
  [{ kind: 'error-responses' }, '"target"'],
  [{ kind: 'error-responses', target: 'pay', status: 200 }, 'faults[0].status'],
  [{ kind: 'error-responses', target: 'pay', retryAfter: '500ms' }, 'faults[0].retryAfter'],
  [{ kind: 'move-slot', target: 'cache' }, 'cluster: 3'],
])('rejects %j', async (fault, place) => {
  const services = { api: program('api'), pay: http({ '*': {} }), cache: redis({ replicas: 1 }) };
  await expect(runFaults([{ at: '1s', ...fault }], { services })).rejects.toThrow(place);
});

describe('drop-connection with extendBy', () => {
  it.each([
    ['until a keep-alive fails', { KEEP_ALIVE_MS: '60000' }, '1s', 'ETIMEDOUT', [72, 73]],
    ['from the end of the run', { KEEP_ALIVE_MS: '60000' }, undefined, 'ETIMEDOUT', [73, 73]],
    ['up to its limit', {}, '1s', 'got /2', [122, 123]],
    ['and then resets a waiting sender', { PAUSE_MS: '1500' }, '1s', 'ECONNRESET', [122, 123]],
  ])('extends the fault phase %s', async (_, env, length, lastLine, endsS) => {
    const fault = { kind: 'drop-connection', at: '1s', for: length, extendBy: '2m' };
    const services = { api: program('api'), caller: program('caller', env) };
    const { report, result, log } = await runFaults([fault], { services });
    expect(log('caller').at(-1)).toBe(lastLine);
    expect([report.endUs! / 1e6, result.world.healUs / 1e6]).toEqual(endsS);
  });
});

it('a request that hangs on a half-open connection names that cause', async () => {
  const when = { request: 'GET /1', to: 'api', on: 'answered' };
  const { result } = await runFaults([{ kind: 'drop-connection', when, for: '1s' }], {
    services: { api: program('api'), proxy: program('proxy') },
    liveness: '10s',
    async client({ http, wait }) {
      await wait('500ms');
      await http.get('proxy', '/1').catch(() => null);
    },
  });
  expect(JSON.stringify(result.properties)).toMatch(/proxy [^"]*half-open/);
});

describe('sim.when()', () => {
  async function inject(add: (plan: FaultPlan) => void): Promise<FaultReport> {
    const tests: (() => Promise<void>)[] = [];
    const simTest = createSimTest(
      (_, test) => tests.push(test),
      ({ error }) => String(error),
      {},
    );
    const services = {
      api: { ...program('api'), replicas: 2 },
      pay: http({ '*': {} }),
      cache: redis({ cluster: 3 }),
      caller: program('caller'),
    };
    const reports: FaultReport[] = [];
    simTest(
      'faults',
      {
        services,
        seeds: ['1'],
        freshSeeds: 0,
        async client({ http, wait }) {
          for (const target of ['api', 'pay', 'api'])
            await wait('500ms').then(() => http.get(target, '/').catch(() => null));
        },
      },
      async (sim) => {
        add(sim.when({ request: 'GET /2', on: 'sent' }));
        reports.push(...(await sim.run('2s')).faults);
      },
    );
    await tests[0]!();
    return reports[0]!;
  }

  it.each<[string, keyof FaultPlan, unknown[]]>([
    ['reset-connection', 'resetConnection', []],
    ['drop-connection', 'dropConnection', ['1s', { extendBy: '5s' }]],
    ['drop-idle-connections', 'dropIdleConnections', ['100ms', '1s', { from: 'caller' }]],
    ['reset-connections', 'resetConnections', ['api']],
    ['slow-responses', 'slowResponses', ['100ms', '1s']],
    ['jitter', 'jitter', ['10ms', '1s']],
    ['dns-failure', 'dnsFailure', ['client1', '1s']],
    ['error-responses', 'errorResponses', ['pay', '1s', { status: 429 }]],
    ['move-slot', 'moveSlot', ['cache', { key: 'b' }]],
  ])('injects %s', async (kind, method, args) => {
    const report = await inject((plan) => {
      Reflect.apply(plan[method], plan, args);
    });
    expect(report.kind).toBe(kind);
    expect(report.effect).toBeGreaterThan(0);
  });

  it.each([
    [{ to: 'apj' }, 'apj'],
    [{ which: 'bussy' }, 'which'],
    [{ form: 'api' }, 'form'],
  ])('rejects %j', async (choice, word) => {
    await expect(
      inject((plan) => {
        plan.resetConnection(choice as never);
      }),
    ).rejects.toThrow(word);
  });
});
