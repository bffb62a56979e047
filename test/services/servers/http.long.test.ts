import { join } from 'node:path';

import { expect, test } from 'vitest';

import {
  http,
  type HttpOptions,
  type HttpService,
} from '../../../src/services/servers/http/index.ts';
import { matchRoute } from '../../../src/services/servers/http/routes.ts';
import { serviceWorld } from '../runtime/service-world.ts';

const project = join(import.meta.dirname, 'programs');
const CHARGE = 'POST /v1/charges';

async function sells(
  options: HttpOptions,
  seed = 'test',
): Promise<{
  readonly payments: HttpService;
  readonly log: readonly string[];
  readonly hash: string;
}> {
  const payments = http(
    {
      [CHARGE]: ({ body }) => ({
        status: 201,
        body: { paid: (body as { amount: number }).amount },
      }),
    },
    options,
  );
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    seed,
    servers: { payments },
    services: { shop: { entry: join(project, 'shop.cjs') } },
  });
  await simulation.runAsync({ untilUs: 10_000_000 });
  expect(simulation.failures).toEqual([]);
  return { payments, log, hash: simulation.trace.hash() };
}

/** Counts the charges of each order. */
function countCharges(payments: HttpService): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { headers } of payments.done(CHARGE)) {
    const key = headers['idempotency-key']!;
    counts[key] = (counts[key] ?? 0) + 1;
  }
  return counts;
}

test('a stub returns its configured response', async () => {
  const { payments, log } = await sells({ latencyMs: 10 });
  expect(log[0]).toMatch(/201 {"paid":100}$/);
  expect(Object.values(countCharges(payments))).toEqual([1, 1, 1, 1, 1]);
});

test('a 503 has no side effect, but a retry after a lost response duplicates the side effect', async () => {
  const refusing = await sells({ errorRate: 0.5 });
  expect(refusing.payments.requests.length).toBeGreaterThan(5);
  expect(Object.values(countCharges(refusing.payments))).toEqual([1, 1, 1, 1, 1]);
  const losing = await sells({ lostResponseRate: 0.5 });
  expect(Math.max(...Object.values(countCharges(losing.payments)))).toBeGreaterThan(1);
});

test('the seed determines which requests fail', async () => {
  const options = { errorRate: 0.3, lostResponseRate: 0.3 };
  const [first, again, other] = [
    await sells(options),
    await sells(options),
    await sells(options, 'another'),
  ];
  expect(again.hash).toBe(first.hash);
  expect(other.log).not.toEqual(first.log);
});

test('a stub serves HTTPS beside HTTP, and a wildcard route handles the other requests', async () => {
  const payments = http({ '*': { status: 202 }, [CHARGE]: { status: 201, body: 'paid' } });
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    servers: { payments },
    services: { shop: { entry: join(project, 'https-client.cjs') } },
  });
  await simulation.runAsync({ untilUs: 10_000_000 });
  expect(simulation.failures).toEqual([]);
  expect(log.join('\n')).toMatch(/201 paid\n.*202 \n.*202 true$/);
  expect(payments.done('POST /v1/refunds/:id')).toHaveLength(1);
  expect(payments.done('*')).toHaveLength(3);
});

test.each([
  ['GET', '/v1/users/1', 'GET /v1/users/:id'],
  ['GET', '/v1/users/1/cards', 'GET /v1/*'],
  ['PUT', '/v2/users/1', '* /*/users/:id'],
  ['GET', '/v1', '*'],
])('%s %s matches the route %s', (method, path, route) => {
  const routes = ['*', 'GET /v1/*', '* /*/users/:id', 'GET /v1/users/:id'];
  expect(matchRoute(routes, method, path)?.route).toBe(route);
});

test('a stub reads trailers and chunk extensions, and rejects malformed requests', async () => {
  const post = (rest: string): string => `POST /upload HTTP/1.1\r\n${rest}`;
  const chunked = (body: string): string => post(`Transfer-Encoding: chunked\r\n\r\n${body}`);
  const plain = post('Content-Length: 2\r\n\r\ncd');
  const cases = [
    [chunked('1;x=y\r\na\r\n1\r\nb\r\n0\r\nx-checksum: abc\r\nx: y\r\n\r\n') + plain, '[200,200]'],
    [post('Expect: 100-continue\r\nContent-Length: 2\r\n\r\nef'), '[100,200]'],
    [`${plain}nonsense\r\n\r\n`, '[200,400]'],
    [post('no colon\r\n\r\n'), '[400]'],
    [post('Content-Length: two\r\n\r\n'), '[400]'],
    [chunked('no size\r\n'), '[400]'],
    [chunked('1\r\ntoo long\r\n0\r\n\r\n'), '[400]'],
  ];
  const api = http({ 'POST /upload': { status: 200 } });
  const env = { REQUESTS: JSON.stringify(cases.map(([text]) => text)) };
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    servers: { api },
    services: { shop: { entry: join(project, 'raw-requests.cjs'), env } },
  });
  await simulation.runAsync({ untilUs: 10_000_000 });
  expect(log.map((line) => line.split(' ').at(-1))).toEqual(cases.map(([, statuses]) => statuses));
  expect(api.requests.map(({ body }) => body)).toEqual(['ab', 'cd', 'ef', 'cd']);
});
