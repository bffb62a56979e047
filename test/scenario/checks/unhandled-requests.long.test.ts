import { expect, test } from 'vitest';

import { http } from '../../../src/api/services.ts';
import { createService, runServices, sendAll, withApi, type Definition } from '../service-runs.ts';

const redirecting = (STATUS: number, LOCATION: string, ...requests: string[]): Definition => ({
  services: { api: createService('redirects.mjs', { STATUS, LOCATION }) },
  client: sendAll(...requests),
});
const page = { services: { api: createService('redirects.mjs') } };

test.for<[string, Definition]>([
  ['a redirect to HTTPS', redirecting(301, 'https://api$path', 'POST /orders')],
  ['a temporary one', redirecting(302, 'https://api$path', 'GET /orders', 'GET /carts')],
  ['a trailing slash', redirecting(308, '$path/', 'GET /orders')],
  ['a prefix', redirecting(302, '/de$path', 'GET /orders', 'POST /carts')],
  ['one page for all', redirecting(302, '/wartung?von=$path', 'GET /orders', 'POST /carts')],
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
  ['short links', redirecting(301, 'https://example.test$path/page', 'GET /a', 'GET /b')],
  ['one page', { ...page, client: sendAll('GET /') }],
])('passes with %s', async ([, definition]) => {
  expect(await runServices(definition)).toMatchObject({ outcome: 'passed', problems: '' });
});
