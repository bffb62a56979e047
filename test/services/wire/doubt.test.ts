import { brotliCompressSync, gzipSync } from 'node:zlib';

import { expect, test } from 'vitest';

import {
  appendBody,
  createMessage,
  MAX_JSON_BYTES,
} from '../../../src/services/wire/exchanges/exchange.ts';
import { labelRejection } from '../../../src/services/wire/exchanges/doubt.ts';

function classify(route: string, status: number, body: Buffer, headers: object = {}) {
  const [method, path] = route.split(' ') as [string, string];
  const response = { ...createMessage(), headers: { ...headers }, isComplete: true };
  appendBody(response, body);
  return labelRejection({ method, path, status, response });
}

const toJson = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));
const errors = [{ message: 'Denied' }];
const rpcError = { jsonrpc: '2.0', id: 1, error: { code: -32_601 } };

test.for<[unknown]>([
  [{ errors }],
  [{ data: null, errors, extensions: {} }],
  [{ data: { addItem: null }, errors }],
  [{ data: { addItem: { item: null, userErrors: errors } } }],
  [rpcError],
  [[rpcError, rpcError]],
  [{ ok: false, left: 0 }],
  [{ success: false }],
  [{ error: 'Invalid' }],
  [{ error: { code: 7 }, message: 'Invalid', result: null }],
  [{ status: 'fail', data: { name: 'required' } }],
  [{ code: 401, msg: 'Log in', data: null }],
  [{ errcode: 40_001, errmsg: 'Invalid' }],
])('%j is an error body', ([body]) => {
  expect(classify('POST /items', 200, toJson(body))).toBe('error body');
});

test.for<[unknown]>([
  [{}],
  [[]],
  [{ data: { item: null } }],
  [{ data: { item: { name: 'a' }, price: null }, errors }],
  [{ jsonrpc: '2.0', id: 1, result: null }],
  [[rpcError, { jsonrpc: '2.0', id: 2, result: 1 }]],
  [{ error: null, message: 'Saved' }],
  [{ error: false }],
  [{ errors: [] }],
  [{ errcode: 0, errmsg: 'ok' }],
  [{ ok: true, error: 'The cache is cold' }],
  [{ imported: 5, errors }],
  [{ id: 7, success: false, error: 'The job failed' }],
  [{ code: 415, name: 'San Francisco' }],
])('%j is a result', ([body]) => {
  expect(classify('POST /items', 200, toJson(body))).toBeNull();
});

test('a list of errors that was requested is a result', () => {
  expect(classify('GET /jobs/7/errors', 200, toJson({ errors }))).toBeNull();
  expect(classify('GET /log', 200, toJson([{ error: 'Disk full' }]))).toBeNull();
});

test.for([
  ['gzip', gzipSync],
  ['br', brotliCompressSync],
] as const)('reads a body with the encoding %s', ([encoding, compress]) => {
  const body = compress(toJson({ errors }));
  expect(classify('POST /', 200, body, { 'content-encoding': encoding })).toBe('error body');
});

test('keeps only the start of a long body', () => {
  const message = createMessage(MAX_JSON_BYTES);
  for (let count = 0; count < 10; count += 1) appendBody(message, Buffer.alloc(MAX_JSON_BYTES));
  expect(message.chunks).toHaveLength(2);
});

test.for([
  ['GET /orders', '/login?next=%2Forders', 'login redirect'],
  ['POST /orders', 'https://id.example/oauth/authorize?client=1', 'login redirect'],
  ['POST /login', '/login?failed=1', 'login redirect'],
  ['POST /orders', '/orders/7?from=/login', null],
  ['POST /posts', '/authors/7', null],
  ['POST /login', '/', null],
  ['POST /logout', '/login', null],
  ['POST /register', '/login', null],
  ['GET /auth/github', 'https://id.example/login/oauth', null],
] as const)('%s that redirects to %s', ([route, location, expected]) => {
  expect(classify(route, 302, Buffer.alloc(0), { location })).toBe(expected);
});
