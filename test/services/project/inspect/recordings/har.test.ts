import { expect, test } from 'vitest';

import { read, show, summarize } from './read.ts';

const TOKEN = 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2lnbmF0dXJl';
const UUID = '3f2b8c1e-9d4a-4f6b-8a7c-5e1d2c3b4a59';
const AUTH = { Authorization: `Token ${TOKEN}` };

interface Entry {
  readonly body?: unknown;
  readonly response?: unknown;
  readonly headers?: Record<string, string>;
  readonly status?: number;
  readonly type?: string;
}

function entry(
  line: string,
  { body, response = {}, headers = {}, status = 200, type = 'application/json' }: Entry = {},
) {
  const [method, url] = line.split(' ') as [string, string];
  return {
    request: {
      method,
      url: url.startsWith('/') ? `https://api.shop.io${url}` : url,
      headers: Object.entries({
        ':authority': 'x',
        'User-Agent': 'x',
        'sec-ch-ua': 'x',
        ...headers,
      }).map(([name, value]) => ({ name, value })),
      postData: body && { mimeType: 'application/json', text: JSON.stringify(body) },
    },
    response: { status, content: { mimeType: type, text: JSON.stringify(response) } },
  };
}

const readHar = (...entries: object[]) => read({ 'a.har': { log: { entries } } });

test('correlates the tokens, ids and slugs of a session', () => {
  const account = { email: 'ada@gmail.com', password: 'hunter' };
  const api = readHar(
    entry('POST /users', {
      body: { ...account, username: 'ada', confirm: 'hunter' },
      response: { id: 1 },
    }),
    entry('POST /login', { body: account, response: { user: { token: TOKEN } } }),
    entry('POST /posts', {
      headers: AUTH,
      body: { title: 'Hi you' },
      response: { id: 1, slug: 'hi-you' },
    }),
    entry('POST /posts/hi-you/comments', {
      headers: AUTH,
      body: { userId: 1, stars: 1 },
      response: { data: { id: 1 } },
    }),
    entry('DELETE /posts/hi-you/comments/1', { headers: AUTH }),
    entry('GET /carts', { response: [{ id: UUID }] }),
    entry(`GET /lines?of=${UUID}&page=1&tag=a&tag=b`, {
      headers: { 'X-Cart': UUID, 'Idempotency-Key': 'k' },
    }),
    entry('GET /orders/1'),
    entry('GET /orders/2'),
  );
  const [email, password] = ['user#@example.com', '<recorded>'];
  expect(summarize(api)).toEqual({
    'POST /users': { body: { email, password, username: 'ada#', confirm: '<recorded>' } },
    'POST /login': { body: { email, password } },
    'POST /posts': { body: { title: 'Hi you#' }, isSecured: true },
    'POST /posts/{slug}/comments': {
      'path slug': '<POST /posts slug>',
      body: { userId: '<recorded>', stars: 1 },
      isSecured: true,
    },
    'DELETE /posts/{slug}/comments/{id}': {
      'path slug': '<POST /posts slug>',
      'path id': '<POST /posts/{slug}/comments data.id>',
      isSecured: true,
    },
    'GET /carts': {},
    'GET /lines': {
      'query of': '<GET /carts 0.id>',
      'query page': '1',
      'query tag': ['a', 'b'],
      'header X-Cart': '<GET /carts 0.id>',
      'header Idempotency-Key': 'request-#',
    },
    'GET /orders/{id}': { 'path id': '1' },
  });
  expect(show(api.authentication)).toEqual({
    kind: 'token',
    scheme: 'Token',
    source: '<POST /login user.token>',
  });
  expect(api.operations.map(({ path }) => path).slice(0, 3)).toEqual([
    '/users',
    '/login',
    '/posts',
  ]);
});

test('keeps only the successful requests to the main API', () => {
  const api = readHar(
    entry('GET https://www.shop.io/', { type: 'text/html' }),
    entry('GET https://www.shop.io/app.js', { type: 'text/javascript' }),
    ...['a', 'b', 'c'].map((path) => entry(`POST https://tracker.net/${path}`)),
    entry('GET data:image/png;base64,AAAA'),
    entry('GET wss://api.shop.io/live', { status: 101 }),
    entry('GET /avatar', { type: 'image/png' }),
    entry('GET /docs', { type: 'text/html' }),
    entry('OPTIONS /items'),
    entry('POST /items', { status: 422, body: { size: -1 } }),
    entry('GET /blocked', { status: 0 }),
    entry('POST /items', { status: 201, body: { size: 2 } }),
    entry('GET /v1/oauth2/items', { status: 304 }),
  );
  expect(summarize(api)).toEqual({
    'POST /items': { body: { size: 2 } },
    'GET /v1/oauth2/items': {},
  });
  expect(api.operations.map(({ statuses }) => statuses)).toEqual([[201], [200]]);
});

test('copies no secret or address, wherever it is', () => {
  const hex = '9f86d081884c7d659a2feaa0c55ad015a3bf4f1b';
  const body = {
    password: { old: 'LEAK', new: '/leak' },
    pin: 731905,
    fields: [{ name: 'apiKey', value: 'leak' }],
    note: `write to leak@corp.com`,
    link: 'https://a.io/?token=leak',
    database: 'postgres://app:leak@db/app',
    query: 'mutation { login(password: "leak") }',
    card: { cardNumber: '4111leak', cvv: 'leak' },
    other: TOKEN,
    members: { 'leak@corp.com': 1 },
  };
  const headers = {
    'X-Signature': 'leak',
    'X-CSRF-Token': 'leak',
    Cookie: 'sid=leak',
    'X-Api-Key': 'leak',
  };
  const api = readHar(
    entry('POST /all?signature=leak', {
      body,
      headers,
      response: { ...body, refresh_token: 'leak' },
    }),
    entry('GET /reset-password/leak1234'),
    entry(`GET /download/${hex}`),
    entry('GET /people/leak%40corp.com'),
    entry('GET https://app:leak@api.shop.io/me;jsessionid=leak'),
  );
  expect(api.operations).toHaveLength(5);
  expect(JSON.stringify(api)).not.toMatch(new RegExp(`leak|731905|eyJ|${hex}`, 'i'));
});

test.each([
  [{ 'X-API-Key': 'abc' }, { kind: 'key', place: 'header', name: 'X-API-Key' }],
  [{ Authorization: 'a1b2c3' }, { kind: 'token', scheme: '' }],
  [{ Authorization: 'Basic YTpi' }, { kind: 'basic' }],
  [{ Cookie: '_ga=1; connect.sid=abc' }, { kind: 'cookie' }],
  [{ Cookie: '_ga=1; csrftoken=abc' }, null],
  [{ Authorization: 'Bearer null' }, null],
])('%j sets the authentication', (headers, expected) => {
  const api = readHar(entry('GET /me', { headers }));
  expect(show(api.authentication)).toEqual(expected);
  expect(summarize(api)).toEqual({ 'GET /me': expected === null ? {} : { isSecured: true } });
});

test('does not take a body that the file leaves out for an empty one', () => {
  const api = readHar(entry('POST /items', { headers: { 'Content-Length': '12' } }));
  expect(summarize(api)).toEqual({ 'POST /items': { body: 'unknown' } });
});

test('reads forms, uploads and responses in base64', () => {
  const post = (path: string, mimeType: string) => ({
    request: {
      method: 'PUT',
      url: `http://localhost${path}`,
      postData: { mimeType, params: [{ name: 'a', value: 'b c' }] },
    },
    response: {
      status: 200,
      content: { mimeType: 'application/json', encoding: 'base64', text: btoa('{"id":7}') },
    },
  });
  const api = readHar(
    post('/forms', 'application/x-www-form-urlencoded'),
    post('/forms/7', 'multipart/form-data'),
  );
  expect(summarize(api)).toEqual({
    'PUT /forms': { body: { a: 'b c' } },
    'PUT /forms/{id}': { 'path id': '<PUT /forms id>', body: 'unknown' },
  });
});
