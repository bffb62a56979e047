import { expect, test } from 'vitest';

import { read, show, summarize } from './read.ts';

const script = (listen: string, ...exec: string[]) => [{ listen, script: { exec } }];
const raw = (text: string) => ({ mode: 'raw', raw: text, options: { raw: { language: 'json' } } });
const post = (url: string, body?: object) => ({ method: 'POST', url: `{{base}}${url}`, body });

test('reads folders, variables, inherited auth and what scripts capture', () => {
  const login = {
    request: post('/login', {
      mode: 'urlencoded',
      urlencoded: [
        { key: 'email', value: 'admin@example.com' },
        { key: 'phrase', value: '{{phrase}}' },
        { key: 'off', value: '1', disabled: true },
      ],
    }),
    event: script(
      'test',
      'var data = JSON.parse(responseBody);',
      'postman.setEnvironmentVariable("jwt", data.token);',
    ),
  };
  const create = {
    request: post(
      '/orders',
      raw(
        '{ "size": {{size}}, // how many\n "buyer": "{{buyer}}", "note": "n{{$randomInt}}", "rank": {{$randomInt}}, "key_id": "{{$guid}}", }',
      ),
    ),
    event: script(
      'test',
      'pm.test("ok", () => {',
      'const { order } = pm.response.json();',
      'pm.collectionVariables.set(`x`, 1); pm.environment.set("orderId", order?.id); });',
    ),
  };
  const invalid = {
    request: post('/orders', raw('{')),
    event: script('test', 'pm.response.to.have.status(400)'),
  };
  const url = {
    host: ['{{base}}'],
    path: ['orders', ':order', 'lines', ':line'],
    variable: [
      { key: 'order', value: '{{orderId}}' },
      { key: 'line', value: 'first' },
    ],
    query: [
      { key: 'q', value: 'a&b' },
      { key: 'off', value: '1', disabled: true },
    ],
  };
  const api = read({
    'shop.postman_collection.json': {
      auth: { type: 'bearer', bearer: [{ key: 'token', value: '{{jwt}}' }] },
      variable: [
        { key: 'base', value: 'https://shop.io' },
        { key: 'size', value: 2 },
        { key: 'jwt', value: '' },
      ],
      event: script('prerequest', 'pm.variables.set("buyer", "ada" + Date.now() + "@example.org")'),
      item: [
        {
          item: [
            invalid,
            create,
            { request: { method: 'PATCH', url, body: raw('{"of": {{orderId}}}') } },
          ],
        },
        { auth: { type: 'noauth' }, item: [{ request: '{{base}}/health' }] },
        login,
      ],
    },
    'a-production.postman_environment.json': {
      values: [{ key: 'base', value: 'https://shop.io/prod' }],
    },
    'local.postman_environment.json': {
      values: [
        { key: 'base', value: 'localhost:3000/api' },
        { key: 'phrase', value: 'open "sesame', type: 'secret' },
      ],
    },
  });
  expect(summarize(api)).toEqual({
    'POST /api/orders': {
      body: {
        size: 2,
        buyer: 'ada#@example.org',
        note: 'n#',
        rank: 1,
        key_id: expect.stringMatching(/^[\d-]{36}$/),
      },
      isSecured: true,
    },
    'PATCH /api/orders/{order}/lines/{line}': {
      'path order': '<POST /api/orders order.id>',
      'path line': 'first',
      'query q': 'a&b',
      body: { of: '<POST /api/orders order.id>' },
      isSecured: true,
    },
    'GET /api/health': {},
    'POST /api/login': { body: { email: 'admin@example.com', phrase: '<recorded>' } },
  });
  expect(show(api.authentication)).toEqual({
    kind: 'token',
    scheme: 'Bearer',
    source: '<POST /api/login token>',
  });
});

test('reads version 2.0, with a key in the query', () => {
  const auth = { type: 'apikey', apikey: { key: 'api_key', value: 'k-123', in: 'query' } };
  const request = { url: '{{host}}/items?a=1', header: 'X-Tenant: acme\n', auth };
  const api = read({ 'c.json': { collection: { item: [{ request }] } } });
  expect(summarize(api)).toEqual({
    'GET /items': {
      'query a': '1',
      'query api_key': '<recorded>',
      'header X-Tenant': 'acme',
      isSecured: true,
    },
  });
  expect(api.authentication).toMatchObject({ kind: 'key', place: 'query', name: 'api_key' });
});

test('never runs a script', () => {
  const event = script(
    'test',
    'globalThis.hasRun = true; while (true) pm.globals.set("id", pm.response.json()[0].id)',
  );
  const api = read({
    'c.json': { item: [{ request: 'a.io/items', event }, { request: 'a.io/items/{{id}}' }] },
  });
  expect(summarize(api)['GET /items/{id}']).toEqual({ 'path id': '<GET /items 0.id>' });
  expect(globalThis).not.toHaveProperty('hasRun');
});
