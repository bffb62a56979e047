import { expect, test } from 'vitest';

import { gateway, http, redis } from '../../../src/api/services.ts';
import { CHECK_NAMES } from '../../../src/scenario/model/resilience-checks.ts';
import { sendAll, withRoutes, type Definition } from '../define/service-runs.ts';
import { createApi, explain, program, resetAt, run, summarize } from './support.ts';

const NAME = 'requests-recover';
const STUCK = { STUCK: 'api' };
const killCache = { at: '1s', kind: 'kill', target: 'cache', for: '500ms' } as const;

function restarting(route: string, response: unknown[], at = '1s'): Definition {
  return {
    ...withRoutes({}, { [route]: response }),
    client: sendAll(route),
    faults: [{ at, kind: 'kill', target: 'api', for: '10ms' }],
  };
}

test.for<[string, Definition, string]>([
  ['a service that reconnects', createApi({}, 'GET /count'), 'passed'],
  [
    'a read that stays rejected',
    createApi({ ...STUCK, FAILURE: '401' }, 'GET /count'),
    `${NAME}: api rejects requests`,
  ],
  ['a session that a restart ends', restarting('GET /a', [401]), 'vacuous'],
  ['a write whose session a restart ends', restarting('POST /a', [403]), 'vacuous'],
  ['data that a restart loses', restarting('GET /a', [404]), 'vacuous'],
  ['a redirect to any other page', restarting('GET /a', [302, {}, { location: '/hi' }]), 'vacuous'],
  ['a rate limit that never ends', restarting('GET /a', [429]), 'vacuous'],
  ['an error body', restarting('POST /a', [200, { error: 'Invalid token' }]), 'vacuous'],
  [
    'an error body in other words',
    {
      ...restarting('POST /a', []),
      ...withRoutes({ 'POST /a': [200, { id: 1 }] }, { 'POST /a': [200, { fehler: 'weg' }] }),
    },
    'vacuous',
  ],
  ['a conflict with the original write', restarting('POST /a', [409]), 'passed'],
  ['a write that only the replay gets rejected', restarting('POST /a', [422]), 'not be repeatable'],
  ['a service that warms up', restarting('GET /a', [[404], [404], [200]]), 'passed'],
  [
    'an item that was deleted',
    { ...restarting('GET /a', [404]), client: sendAll('GET /a', 'DELETE /a') },
    'passed',
  ],
  [
    'a session that ends before its first use',
    { ...restarting('GET /a', [401], '10ms'), client: sendAll('GET /a', 'GET /public') },
    'vacuous',
  ],
  ['a read that keeps failing', createApi(STUCK, 'GET /count'), `${NAME}: api responds with 5xx`],
  [
    'a request that hangs',
    createApi({ ...STUCK, FAILURE: 'hang' }, 'GET /count'),
    `${NAME}: api does not respond`,
  ],
  ['a run without faults', { ...createApi(STUCK, 'GET /count'), faults: [] }, 'skipped: no fault'],
  [
    'data that Redis lost',
    {
      ...createApi({}, 'POST /count', 'GET /seed'),
      faults: [killCache],
      client: async (client) => {
        await client.wait('100ms');
        await client.redis('cache', 'SET', 'count', '1');
        await client.http.get('api', '/seed');
      },
    },
    'skipped: kill on cache',
  ],
  [
    'an erased disk',
    { ...createApi(STUCK, 'GET /count'), faults: [{ ...killCache, kind: 'disk-loss' }] },
    'skipped: disk-loss on cache',
  ],
  [
    'a response that never ends',
    {
      ...createApi({ RECONNECT_MS: '500' }, 'GET /download', 'GET /download'),
      faults: [resetAt('500ms')],
    },
    'api never finishes',
  ],
])('%s', async ([, definition, expected]) => {
  expect(summarize(await run(definition), NAME)).toContain(expected);
});

test('probes a replica that no client has called, also behind a gateway', async () => {
  const result = await run({
    services: {
      cache: redis(),
      api: { ...program('api', { STUCK: 'api3' }), replicas: 3 },
      front: gateway({ to: 'http://api1:3000' }),
    },
    async client({ http, wait }) {
      await wait('100ms');
      await http.get('front', '/count');
    },
    faults: [resetAt('1s')],
  });
  expect(explain(result, NAME)).toMatch(/^api3 .*GET \/count.*is closed/s);
});

test('probes change neither the history nor what rules and invariants see', async () => {
  const runWith = async (checks: boolean) => {
    const payments = http({ 'POST /charges': { status: 201 } });
    const result = await run({
      ...createApi({}),
      services: { cache: redis(), api: program('api'), payments },
      async client(client) {
        await sendAll('POST /charge')(client);
        client.record('write', 'x', 1).ok();
        client.record('read', 'x').ok(1);
        client.record('write', 'x', 2);
      },
      always: { 'one charge': () => payments.done('POST /charges').length <= 1 },
      invariants: { charged: ({ effects }) => effects('payments').length === 1 },
      checks,
    });
    const { history, properties, figures, operations } = result;
    const charges = payments.done('POST /charges').length;
    return {
      charges,
      seen: [
        history.operations(),
        properties.slice(0, checks ? -CHECK_NAMES.length : undefined),
        figures,
        operations,
      ],
    };
  };
  const [off, on] = [await runWith(false), await runWith(true)];
  expect(on).toEqual({ charges: 2, seen: off.seen });
});
