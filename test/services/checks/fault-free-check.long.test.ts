import { expect, test } from 'vitest';

import { http } from '../../../src/api/services.ts';
import type { Service } from '../../../src/services/project/service.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { formatRun } from '../../../src/report/text/run-text.ts';
import { listFailures } from '../../../src/search/campaign/signature.ts';
import { matchMessage } from '../../message.ts';
import { runServices } from '../define/run-services.ts';
import { createService, sendAll, withRoutes, type Definition } from '../define/service-runs.ts';

const NAME = 'works-without-faults';
const ORDERS = `${NAME}: api POST /orders responds with 5xx`;
const WORKER = `${NAME}: worker exits`;
const CLOSED = `${NAME}: api does not listen`;

const run = (definition: Definition) =>
  runServices({ duration: '2s', checks: { [NAME]: true }, ...definition });

const ordering = (...responses: unknown[]): Definition => ({
  ...withRoutes({ 'POST /orders': responses }),
  client: sendAll('POST /orders', 'POST /orders', 'POST /orders'),
});

function working(env: Record<string, number>, policy: { restart?: 'always' } = {}): Definition {
  const worker = { ...createService('throwing-worker.mjs', env), ...policy };
  const { services, client } = ordering([201]);
  return { services: { ...services, worker }, client: client!, duration: '30s' };
}

const forwarding = (backend: unknown, env: Record<string, string> = {}): Definition => ({
  services: { api: createService('routes.mjs', env), backend: backend as never },
  client: sendAll('POST /forward'),
});

const failing = (MODE: string): Service => createService('failing-start.mjs', { MODE });

function beside(worker: Service): Definition {
  const { services, client } = ordering([201]);
  return { services: { ...services, worker }, client: client! };
}

const serving = (mode: string): Definition => ({
  services: { api: failing(mode) },
  client: sendAll('POST /orders'),
});

const lateCrash = { AFTER_MS: 20_000, CODE: 1 };

test.for<[string, Definition, string[]]>([
  ['one 500 among successes', ordering([201], [500], [201]), [ORDERS]],
  ['a 503 after a success', ordering([201], [503], [201]), [ORDERS]],
  ['a 503 while the service starts', ordering([503], [201]), []],
  ['a declared route', { ...ordering([500]), expectedFailures: ['POST /orders'] }, []],
  ['another declared route', { ...ordering([500]), expectedFailures: ['GET /orders'] }, [ORDERS]],
  ['an expected status', { ...ordering([501]), expectedStatuses: [501] }, []],
  [
    'a 500 that a scheduled fault causes',
    {
      ...withRoutes({}, { 'POST /orders': [[500], [201]] }),
      faults: [{ at: '10ms', kind: 'kill', target: 'api', for: '10ms' }],
      client: sendAll('POST /orders', 'POST /orders'),
    },
    [],
  ],
  [
    'a 502 that the random failure of a mock causes',
    forwarding(http({ 'GET /work': {} }, { port: 3000, errorRate: 1 })),
    [],
  ],
  [
    'a 500 that another service hides',
    forwarding(withRoutes({ 'GET /work': [500] }).services!['api'], { FALLBACK: '1' }),
    [`${NAME}: backend GET /work responds with 5xx`],
  ],
  ['a worker that exits at its start', working({ AFTER_MS: 0, CODE: 1 }), [WORKER]],
  ['a handler that exits with code 0', working({ ...lateCrash, CODE: 0 }), [WORKER]],
  ['a slow crash loop', working({ AFTER_MS: 12_000, CODE: 1 }, { restart: 'always' }), [WORKER]],
  ['a declared worker', { ...working(lateCrash), expectedFailures: ['worker'] }, []],
  ['a job that finishes', beside({ ...createService('worker.mjs', { STEPS: 1 }), job: true }), []],
  ['a script that finishes', beside(createService('worker.mjs', { STEPS: 1 })), [WORKER]],
  ['a worker that logs its error', beside(failing('logs')), [WORKER]],
  ['the same during set-up', beside({ ...failing('logs'), ready: { timeout: '1m' } }), [WORKER]],
  ['a worker that needs no port', beside(failing('idles')), []],
  ['a server that never listens', serving('idles'), [CLOSED]],
  ['a server that stops listening', serving('closes'), [CLOSED]],
  [
    'a backend with only another port',
    forwarding(failing('other port'), { FALLBACK: '1' }),
    [`${NAME}: backend does not listen`],
  ],
  ['a worker that ends itself with a signal', beside(failing('signals')), [WORKER]],
  ['a declared server', { ...serving('idles'), expectedFailures: ['api'] }, []],
  [
    'a backend that never listens',
    forwarding(failing('idles'), { FALLBACK: '1' }),
    [`${NAME}: backend does not listen`],
  ],
])('%s', async ([, definition, expected]) => {
  expect(listFailures(await run(definition)).map(({ signature }) => signature)).toEqual(expected);
});

test('is on with auto, and names the cause and the declaration', async () => {
  const definition = { ...working(lateCrash), faults: 'auto' } as const;
  const failures = listFailures(await runServices(definition));
  expect(failures.find(({ property }) => property === NAME)?.sentence).toEqual(
    matchMessage('worker', 'SyntaxError', "expectedFailures: ['worker']"),
  );
});

test('reports a server that never listens before other failures, with its log', async () => {
  const result = await run({ ...serving('idles'), invariants: { 'it responds': () => false } });
  const text = formatRun(result, PLAIN, true).join('\n');
  expect(text).toMatch(/api never listened[^]*no such plugin[^]*default theme[^]*returned false/);
});

test.for([{ ok: false }, { gut: false }])(
  'excuses a slow start before the body %j',
  async (body) => {
    const { properties } = await run(ordering([503], [200, body]));
    expect(properties.find(({ name }) => name === NAME)).toMatchObject({ verdict: 'holds' });
  },
);
