import { expect, test } from 'vitest';

import { getRoute } from '../../../src/services/wire/calls/http-operation.ts';
import { readJson } from '../../../src/services/wire/exchanges/exchange.ts';
import { command, decode, login, message, ready } from './conversation.ts';

function post(body: unknown): string {
  const text = JSON.stringify(body);
  return `POST /api HTTP/1.1\r\nX-A: b\r\nContent-Length: ${text.length}\r\n\r\n${text}`;
}

test.for([1, Infinity])('a call has its request and response, in segments of %d bytes', (bytes) => {
  const response = 'HTTP/1.1 409 Conflict\r\nX-C: d\r\nContent-Length: 7\r\n\r\n{"b":2}';
  const { http } = decode([post({ a: 1 }), response], bytes)[0]!;
  expect(http).toMatchObject({
    status: 409,
    request: { headers: { 'x-a': 'b' } },
    response: { headers: { 'x-c': 'd' } },
  });
  expect([readJson(http.request), readJson(http.response)]).toEqual([{ a: 1 }, { b: 2 }]);
});

const TWO = 'fragment f on A { x } query a { one { ...f } } mutation b($i: I = {j: "}"}) { two }';

test.for<[unknown, string, string]>([
  [{ query: '{ items { id } }' }, 'POST /api items', 'read'],
  [{ query: '# mutation {\nquery { all: items }' }, 'POST /api items', 'read'],
  [{ query: 'mutation { add(a: 1) { id } }' }, 'POST /api add', 'write'],
  [{ query: TWO, operationName: 'a' }, 'POST /api one', 'read'],
  [{ query: TWO, operationName: 'b' }, 'POST /api two', 'write'],
  [{ operationName: 'Saved', extensions: {} }, 'POST /api Saved', 'write'],
  [[{ query: '{ a }' }, { query: 'mutation { b }' }], 'POST /api a,b', 'write'],
  [{ jsonrpc: '2.0', method: 'cart.add' }, 'POST /api cart.add', 'write'],
  [{ query: 'red shoes' }, 'POST /api', 'write'],
])('%j is the operation %s', ([body, route, effect]) => {
  const [call] = decode([post(body)]);
  expect([getRoute(call), call.effect]).toEqual([route, effect]);
});

test.for([
  [message('C', 'UPDATE 0\0'), { changedRows: 0 }],
  [message('C', 'INSERT 0 2\0'), { changedRows: 2 }],
  [message('E', 'VERROR\0C23505\0Mdoppelt\0\0'), { code: '23505', isError: true }],
])('a response of PostgreSQL has its facts (%#)', ([response, facts]) => {
  const calls = decode([...login, message('Q', 'update t set a = 1\0'), response + ready]);
  expect(calls.at(-1).response).toMatchObject(facts);
});

test.for([
  ['$-1\r\n', { changedRows: 0 }],
  ['-NOSCRIPT gone\r\n', { code: 'NOSCRIPT' }],
])('the response %j of Redis has its facts', ([response, facts]) => {
  expect(decode([command('SET', 'a', '1', 'NX'), response])[0].response).toMatchObject(facts);
});
