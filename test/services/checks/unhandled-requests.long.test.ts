import { expect, test } from 'vitest';

import { http } from '../../../src/api/services.ts';
import {
  createService,
  runServices,
  sendAll,
  withApi,
  withRoutes,
  type Definition,
} from '../define/service-runs.ts';

const redirecting = (STATUS: number, LOCATION: string, ...requests: string[]): Definition => ({
  services: { api: createService('redirects.mjs', { STATUS, LOCATION }) },
  client: sendAll(...requests),
});
const following = (LOCATION: string, ...requests: string[]): Definition =>
  redirecting(302, LOCATION, ...requests.flatMap((request) => [request, `GET ${LOCATION}`]));
const page = { services: { api: createService('redirects.mjs') } };

test.for<[string, Definition]>([
  ['a redirect to HTTPS', redirecting(301, 'https://api$path', 'POST /orders')],
  ['a temporary one', redirecting(302, 'https://api$path', 'GET /orders', 'GET /carts')],
  ['a trailing slash', redirecting(308, '$path/', 'GET /orders')],
  ['a prefix', redirecting(302, '/de$path', 'GET /orders', 'POST /carts')],
  ['one page for all', redirecting(302, '/wartung?von=$path', 'GET /orders', 'POST /carts')],
  ['a page that the client visits', following('/done', 'GET /orders', 'POST /carts')],
  ['reads that lead to that page', following('/done', 'GET /orders', 'GET /carts')],
  ['redirected writes', redirecting(307, '/v2$path', 'POST /orders', 'GET /done')],
  ['the page of a front end', { ...page, client: sendAll('GET /orders', 'POST /carts') }],
  ['an idle client', { ...withApi(), client: sendAll() }],
  ['no client', withApi()],
  [
    'a client that calls only a mock',
    {
      services: { ...withApi().services, mock: http({ '*': { status: 200 } }) },
      client: async (client) => void (await client.http.get('mock', '/')),
    },
  ],
])('is not exercised with %s', async ([, definition]) => {
  expect((await runServices(definition)).problems).toMatch(/^coverage vacuous: .*no handler/);
});

test.for<[string, Definition]>([
  ['a form that leads to its result', redirecting(303, '/done', 'POST /orders', 'GET /done')],
  ['two forms with one result', following('/done', 'POST /orders', 'POST /carts')],
  ['a page that changes', following('/count', 'GET /', 'POST /orders')],
  ['short links', redirecting(301, 'https://example.test$path/page', 'GET /a', 'GET /b')],
  ['one page', { ...page, client: sendAll('GET /') }],
])('passes with %s', async ([, definition]) => {
  expect(await runServices(definition)).toMatchObject({ outcome: 'passed', problems: '' });
});

test.for([
  ['/health', '/login'],
  ['/puls', '/anmelden'],
] as const)('gives the same outcome with %s and %s', async ([health, login]) => {
  const run = async (response: unknown[]): Promise<string> => {
    const requests = [
      `GET ${health}`,
      'GET /orders',
      `GET ${login}`,
      'POST /carts',
      `GET ${login}`,
    ];
    const routes = { 'GET /orders': response, 'POST /carts': response };
    return (await runServices({ ...withRoutes(routes), client: sendAll(...requests) })).outcome;
  };
  expect(await run([200])).toBe('passed');
  expect(await run([401])).toBe('inconclusive');
  expect(await run([302, {}, { location: login }])).toBe('inconclusive');
});
