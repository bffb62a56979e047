import { describe, expect, test } from 'vitest';

import { gateway, redis } from '../../../src/api/services.ts';
import { createService, runServices, sendAll, type Definition } from './service-runs.ts';

const succeeded = (response) => response.body.code === 0;
const LINE = '`succeeded: (response) => response.body.code === 0`';

const createServices = (STYLE: string, options: object = {}) => ({
  store: redis(),
  api: { ...createService('envelope.mjs', { STYLE }), dependsOn: ['store'], ...options },
});

const write = (path: string, check: string): Definition => ({
  client: sendAll(`POST ${path}`, 'GET /value'),
  checks: { [check]: true },
});
const RACE = write('/seat', 'requests-linearizable');
const OUTAGE: Definition = {
  async client(client) {
    for (let round = 0; round < 6; round += 1) await sendAll('POST /orders')(client);
  },
  faults: [{ at: '300ms', kind: 'kill', target: 'store', for: '200ms' }],
  checks: { 'requests-recover': true },
};

describe.for<[string, Definition, string, RegExp]>([
  ['a write that reports its error', write('/votes', 'requests-atomic'), '1.e1', /^$/],
  ['a lasting outage', OUTAGE, '1', /^requests-recover violated/],
  ['only refusals', { client: sendAll('POST /private') }, '1', /^coverage vacuous/],
])('%s', ([, definition, seed, expected]) => {
  const run = (options?: object) =>
    runServices({ ...definition, services: createServices('code', options) }, seed);

  test('is decided by `succeeded`', async () => {
    expect((await run({ succeeded })).problems).toMatch(expected);
  });

  test('is inconclusive without it, and prints the line', async () => {
    const { problems } = await run();
    expect(problems).toMatch(/^\S+ (?:inconclusive|vacuous)/);
    expect(problems).toContain(LINE);
  });
});

test.for([['text', "response.body.code === 'SUCCESS'"]])(
  'the envelope %s asks for %s',
  async ([style, condition]) => {
    const services = createServices(style);
    expect((await runServices({ ...OUTAGE, services })).problems).toContain(condition);
  },
);

test('the same response to every request is inconclusive, whatever its words', async () => {
  const client = sendAll('POST /private', 'GET /private');
  const { problems } = await runServices({ services: createServices('foreign'), client });
  expect(problems).toContain('response.body.zustand !== 10001');
});

test('applies to clients and invariants, through a gateway to replicas', async () => {
  const seen: boolean[] = [];
  const { problems, summary } = await runServices({
    services: {
      ...createServices('foreign', { replicas: 2, succeeded: ({ body }) => body.zustand === 0 }),
      front: gateway({ to: 'http://api:3000' }),
    },
    async client({ http }) {
      for (const path of ['/health', '/seat', '/seat'])
        seen.push((await http.post('front', path)).succeeded);
    },
    invariants: {
      once: ({ responses }) => responses('POST /seat').filter(({ ok }) => ok).length === 1,
    },
  });
  expect(seen).toEqual([true, true, false]);
  expect([problems, summary!.responses]).toEqual(['', { '2xx': 2, rejected: 1 }]);
});

test.for([
  ['throws', ({ body }) => body.data.id > 0, '1'],
  ['throws in an experiment', ({ body }) => body.code === 0 || body.data.id > 0, '1.e1'],
  ['returns a promise', () => Promise.resolve(true), '1'],
] as const)('a function that %s is reported', async ([, rule, seed]) => {
  const services = createServices('code', { succeeded: rule });
  const { outcome, problems } = await runServices({ ...RACE, services }, seed);
  expect(problems).toContain('services.api.succeeded failed when POST /seat got 200');
  expect(outcome).toBe('inconclusive');
});

test.for([async () => true, 'code'])('rejects %s', async (rule) => {
  const services = createServices('code', { succeeded: rule });
  await expect(runServices({ services })).rejects.toThrow('services.api.succeeded');
});
