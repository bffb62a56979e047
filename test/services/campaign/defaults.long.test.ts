import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

import { http, redis } from '../../../src/api/services.ts';
import { compileSource } from '../../../src/scenario/compile/compile.ts';
import { OPTIONAL_CHECKS } from '../../../src/scenario/model/resilience-checks.ts';
import { runCampaign } from '../../../src/search/campaign/campaign.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import type { Definition } from '../define/service-runs.ts';
import { define, run } from '../lifecycle/support.ts';
import { listPlannedRuns } from '../planned-runs/support.ts';

const program = (name: string, env = {}) => ({
  entry: fileURLToPath(new URL(`defaults/${name}.mjs`, import.meta.url)),
  env,
});
const payments = (options = {}) => http({ 'POST /charges': { status: 201 } }, options);

const fragile = {
  services: { api: program('one-connection'), cache: redis() },
  async client({ http, wait }) {
    await wait('100ms');
    await http.get('api', '/');
  },
} satisfies Definition;

async function fuzz(definition: Definition, seeds: string, options = {}) {
  const subjects = [await define(definition)];
  const result = await runCampaign({
    subjects,
    seeds: parseSeeds(seeds),
    workers: 0,
    plan: { strategy: 'auto' },
    ...options,
  });
  return { ...evaluateCampaign(result), failures: Object.values(result.tally.buckets) };
}

function runTest(...declaration: Parameters<ReturnType<typeof createSimTest>>): Promise<unknown> {
  let test = (): unknown => undefined;
  const simTest = createSimTest(
    (_, own) => void (test = own),
    ({ error }) => error.message,
    {},
  );
  simTest(...declaration);
  return Promise.resolve(test());
}

describe('the checks that are on by default', () => {
  const tickets = {
    services: { api: { ...program('last-ticket'), dependsOn: ['payments'] }, payments: payments() },
    client: ({ http }) => http.post('api', '/tickets').catch(() => null),
  } satisfies Definition;

  it('find a race with the default faults', async () => {
    const { failures } = await fuzz({ ...tickets, faults: 'default' }, '2');
    expect(failures).toMatchObject([{ property: 'requests-linearizable', seed: '1.e1' }]);
  });

  it('are turned on by a scheduled fault, in every command', async () => {
    const faults = [{ at: '100ms', kind: 'kill', target: 'api', for: '100ms' }] as const;
    const listChecks = async (rest: object) => {
      const { document, file, protocols } = await define({ ...tickets, ...rest });
      const { checks = [], experimentChecks = [] } = compileSource(
        document,
        file,
        protocols,
      ).scenario;
      return [...checks, ...experimentChecks];
    };
    expect(await listChecks({ faults })).toEqual(OPTIONAL_CHECKS);
    expect(await listChecks({ faults, checks: { 'requests-atomic': false } })).toEqual(
      OPTIONAL_CHECKS.filter((name) => name !== 'requests-atomic'),
    );
    expect(await listChecks({ faults, checks: false })).toEqual([]);
    expect(await listChecks({ faults: 'none' })).toEqual([]);
  });

  it('are not skipped in a test whose body awaits too early', async () => {
    const test = runTest('t', { ...tickets, faults: 'auto', seeds: 2 }, async (sim) => {
      await Promise.resolve();
      await sim.run('1s');
    });
    await expect(test).rejects.toThrow("'requests-linearizable': false");
  });

  it('need no experiment if no request suits them', async () => {
    const client: Definition['client'] = ({ http }) => http.get('api', '/').catch(() => null);
    const { verdict } = await fuzz({ ...tickets, client, faults: 'auto' }, '2');
    expect(verdict).toBe('passed');
  });
});

describe('a repeat with another body', () => {
  const checkout = (MODE: string, mock = {}) =>
    ({
      services: {
        api: { ...program('checkout', { MODE }), dependsOn: ['payments', 'cache'] },
        payments: payments(mock),
        cache: redis(),
      },
      client: ({ http }) => http.post('api', '/orders'),
      faults: [{ kind: 'reset-connection', when: { request: 'POST /charges', on: 'answered' } }],
    }) satisfies Definition;
  const check = async (definition: Definition) =>
    (await run({ ...definition, duration: '5s' })).properties.find(
      ({ name }) => name === 'no-duplicate-side-effects',
    );

  it.each(['retry', 'counted retry', 'marked retry', 'logged retry'])(
    'is a duplicate if it is a %s',
    async (mode) => {
      expect(await check(checkout(mode))).toMatchObject({
        verdict: 'violated',
        identity: { place: { route: 'POST /charges', service: 'payments' } },
      });
    },
  );

  it.each(['loop', 'logged loop', 'refund', 'report', 'heartbeat'])(
    'passes if it is a %s',
    async (mode) => {
      expect(await check(checkout(mode))).toMatchObject({ verdict: 'holds' });
    },
  );

  it('is inconclusive if the response is also missed without faults', async () => {
    const slow = { ...checkout('retry', { latencyMs: 1000 }), faults: [] };
    expect(await check(slow)).toMatchObject({ verdict: 'inconclusive' });
  });
});

const views = (ATTEMPTS: string) =>
  ({
    services: {
      api: { ...program('views', { ATTEMPTS }), dependsOn: ['cache'] },
      cache: redis({ persistence: 'everysec' }),
    },
    async client({ http }) {
      await http.post('api', '/views');
      await http.get('api', '/views');
    },
  }) satisfies Definition;

it('plans a power loss after an acknowledged write first', async () => {
  const [first] = await listPlannedRuns(await define({ ...views('1'), faults: 'auto' }));
  expect(first!.faults).toMatchObject([
    { action: { kind: 'power-loss' }, start: { when: { to: 'cache', on: 'answered' } } },
  ]);
});

it.for([undefined])('is inconclusive if the duration %s cuts a client off', async (duration) => {
  const client: Definition['client'] = async ({ http, wait }) => {
    await http.post('api', '/views');
    await wait('6s');
    throw new Error('the check at the end');
  };
  const definition = { ...views('1'), client, faults: 'none', duration } as const;
  expect(await fuzz(definition, '2')).toMatchObject({
    verdict: 'inconclusive',
    reasons: [expect.stringContaining('duration')],
  });
  await expect(runTest('t', { ...definition, seeds: 1 }, (sim) => sim.run('2s'))).rejects.toThrow(
    'did not finish',
  );
  expect(await fuzz({ ...definition, duration: '7s' }, '2')).toMatchObject({
    verdict: 'violated',
  });
});

it.for([undefined, '2s'])('lets a client loop until the duration %s ends', async (duration) => {
  const client: Definition['client'] = async ({ http, wait }) => {
    for (;;) {
      await wait('500ms');
      await http.post('api', '/views');
    }
  };
  const { verdict } = await fuzz({ ...views('1'), client, faults: 'none', duration }, '2');
  expect(verdict).toBe('passed');
});

it('is inconclusive if a service looks for its server on localhost', async () => {
  const api = program('one-connection', { CACHE: 'localhost' });
  const definition = { ...fragile, services: { api, cache: redis() }, faults: 'none' } as const;
  expect(await fuzz(definition, '2')).toMatchObject({
    verdict: 'inconclusive',
    reasons: [expect.stringContaining('cache:6379')],
  });
});
