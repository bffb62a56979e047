import { expect, test } from 'vitest';

import {
  DEFAULT_SETTINGS,
  parseRequest,
} from '../../../../src/services/runtime/http-client/arguments.ts';
import { CookieJar } from '../../../../src/services/runtime/http-client/cookie-jar.ts';
import type { HttpAnswer } from '../../../../src/services/runtime/http-client/types.ts';
import { matchMessage } from '../../../message.ts';
import { createService, runServices, type Client } from '../../define/service-runs.ts';

const services = { api: { ...createService('echo.mjs'), replicas: 2 } };

async function run(body: Client, clients = 1): Promise<string> {
  const client: Client = async (context) => {
    await context.wait('100ms');
    await body(context);
  };
  return (await runServices({ services, client, clients })).problems;
}

test('a request combines its own headers and cookies with the defaults', async () => {
  const responses: HttpAnswer[] = [];
  const problems = await run(async ({ http }) => {
    const user = http.with({ headers: { Authorization: 'a', 'x-a': 1 }, cookies: { a: '1' } });
    responses.push(
      await user.post(
        'api',
        '/',
        { n: 1 },
        { headers: { authorization: 'b' }, cookies: { b: '2' } },
      ),
      await user.get('api', '/', { headers: { 'x-a': undefined }, cookies: false }),
      await http.delete('api', '/', { headers: { 'x-b': 'b' } }),
    );
  });
  const [post, get, removal] = responses;
  expect(problems).toBe('');
  expect(post).toMatchObject({
    headers: { 'x-served-by': 'echo' },
    body: { authorization: 'b', 'x-a': '1', cookie: 'a=1; b=2', text: '{"n":1}' },
  });
  expect(Object.keys(get!.body as object)).toEqual([
    'authorization',
    'host',
    'connection',
    'text',
    'aborted',
  ]);
  expect(removal!.body).toMatchObject({ 'x-b': 'b', text: '' });
});

test('each client has one cookie jar for all replicas and derived clients', async () => {
  const seen: unknown[] = [];
  await run(async ({ id, http }) => {
    const { cookies } = await http.with({ cookies: true }).post('api', `/login?set=user=${id}`);
    for (let turn = 0; turn < 4; turn += 1) {
      const { body } = await http.get('api', '/', { cookies: true });
      seen.push(`${id} ${cookies['user']} ${(body as { cookie: string }).cookie}`);
    }
  }, 2);
  expect([...new Set(seen)].sort()).toEqual(['0 0 user=0', '1 1 user=1']);
});

test('the cookie jar is off by default', async () => {
  const seen: unknown[] = [];
  await run(async ({ http }) => {
    await http.post('api', '/login?set=user=1');
    seen.push((await http.get('api', '/')).body);
  });
  expect(seen).toEqual([expect.not.objectContaining({ cookie: expect.anything() })]);
});

test('a timeout rejects the request and closes its connection', async () => {
  const seen: unknown[] = [];
  await run(async ({ http, wait }) => {
    const startMs = Date.now();
    const error = await http.get('api1', '/hang', { timeout: '250ms' }).catch((e: unknown) => e);
    seen.push((error as { code: string }).code, Date.now() - startMs);
    await wait('100ms');
    seen.push((await http.get('api1', '/')).body);
  });
  expect(seen).toMatchObject(['ETIMEDOUT', 250, { aborted: 1 }]);
});

test('a first request to a service that is down goes to the port on which it listened', async () => {
  let message = '';
  await runServices({
    services: { api: createService('echo.mjs') },
    hosts: { 'localhost:8080': 'api:3000', 'shop.test': 'api' },
    faults: [{ id: 'f1', kind: 'kill', target: 'api', at: '50ms', for: '1s' }],
    async client({ http, wait }) {
      await wait('100ms');
      for (const name of ['api', 'shop.test', 'localhost:8080'])
        message += await http.get(name, '/').then(String, String);
    },
  });
  expect(message.match(/ECONNREFUSED [\d.]+:3000/g)).toHaveLength(3);
});

test.each([
  [{}, 'refused'],
  [{ 'localhost:8080': 'local:3000' }, 'reached'],
])(
  'clients reach a service on loopback, and with the hosts %j others are %s',
  async (hosts, text) => {
    const bodies: unknown[] = [];
    await runServices({
      services: {
        api: createService('echo.mjs'),
        local: createService('echo.mjs', { HOST: 'localhost' }),
      },
      hosts,
      async client({ http, wait }) {
        await wait('100ms');
        bodies.push((await http.get('local', '/')).body, (await http.get('api', '/call')).body);
      },
    });
    expect(bodies).toMatchObject([{ text: '' }, { text }]);
  },
);

test('an unknown default ends the run', async () => {
  const problems = await run(async ({ http }) => {
    await http.with({ header: {} } as never).get('api', '/');
  });
  expect(problems).toEqual(matchMessage('http.with', '"header"', '"headers"'));
});

test.each<[unknown, string | undefined, string]>([
  ['a', undefined, '"a"'],
  ['a', 'text/plain', 'a'],
  [new URLSearchParams({ a: 'b c' }), undefined, 'a=b+c'],
  [{ a: 1 }, 'application/x-www-form-urlencoded', 'a=1'],
  [{ a: 1 }, 'application/merge-patch+json', '{"a":1}'],
])('encodes the body %j with content-type %s', (body, type, payload) => {
  const args = ['api', '/', body, { headers: { 'Content-Type': type } }];
  expect(parseRequest('post', args, DEFAULT_SETTINGS).payload).toBe(payload);
});

test.each<[unknown, string]>([
  [null, 'null as options'],
  [{ body: 1 }, '"body"'],
  [{ timeout: 0 }, 'timeout: 0'],
  [{ timeout: '5' }, 'timeout: "5"'],
  [{ headers: 'a' }, 'headers: "a"'],
  [{ headers: { 'a b': 'c' } }, 'header name'],
  [{ headers: { a: 'b\r\nc: d' } }, 'header a'],
  [{ cookies: { a: undefined } }, 'cookie a'],
  [{ cookies: { a: 'b; c=d' } }, 'cookie a'],
])('rejects the options %j', (options, part) => {
  expect(() => parseRequest('get', ['api', '/', undefined, options], DEFAULT_SETTINGS)).toThrow(
    part,
  );
});

test('the third argument of get is a body, unless it has an option', () => {
  const parse = (third: object) => parseRequest('get', ['api', '/', third], DEFAULT_SETTINGS);
  expect(parse({ query: 'a' })).toMatchObject({ payload: '{"query":"a"}' });
  expect(parse({ timeout: '1s' })).toMatchObject({ payload: undefined, timeoutMs: 1_000 });
  expect(() => parse({ timeout: '1s', header: {} })).toThrow('header');
});

test('the jar follows the path, domain and expiry of a cookie', () => {
  const jar = new CookieJar();
  const headers = ['a=1=1', 'b=2; Path=/; Max-Age=1', 'c=3; path=/; Domain=shop.test; Secure'];
  jar.store('api', '/auth/login', headers, 0);
  expect(jar.select('api', '/auth/me', 0)).toEqual({ a: '1=1', b: '2', c: '3' });
  expect(jar.select('api', '/authors', 1_000)).toEqual({ c: '3' });
  expect(jar.select('web', '/auth', 0)).toEqual({ c: '3' });
  jar.store('api', '/', ['b=; Expires=Thu, 01 Jan 1970 00:00:00 GMT'], 0);
  expect(jar.select('api', '/', 0)).toEqual({ c: '3' });
});
