import { expect, test } from 'vitest';

import { findDoubt, proposeCondition } from '../../../src/services/wire/exchanges/doubt.ts';
import { appendBody, createMessage } from '../../../src/services/wire/exchanges/exchange.ts';
import { createJudge, isSuccess } from '../../../src/services/wire/exchanges/success.ts';

function toMessage(body: unknown) {
  const message = { ...createMessage(), isComplete: true };
  appendBody(message, Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)));
  return message;
}

const respond = (body: unknown) => ({
  method: 'POST',
  path: '/a',
  status: 200,
  response: toMessage(body),
});

test.for([
  [({ body }) => body.code === 0, { code: 1, stack: 'x'.repeat(50_000) }, false],
  [({ body }) => body.code === 0, 'up', undefined],
  [({ body }) => body.head.code === 0, '', undefined],
  [({ body }) => body.code === 0, [1], undefined],
  [({ body }) => body === 'OK', 'sold out', false],
  [({ body }) => body.includes('Saved'), '<p>Saved</p>', true],
  [({ body }) => typeof body === 'object' && body.code === 0, '<p>Error</p>', false],
])('%s checks body %#', ([rule, body, expected]) => {
  expect(createJudge(rule, expect.unreachable)(respond(body))).toBe(expected);
});

test('a page in place of the usual envelope is doubtful', () => {
  const usual = { ...respond({ code: 0, data: 1 }), succeeded: true };
  expect(findDoubt(respond('<p>Error</p>'), usual)?.condition).toBe(
    "typeof response.body === 'object' && response.body.code === 0",
  );
});

test('by default, `errors` fails only a GraphQL request', () => {
  const exchange = respond({ errors: [{ message: 'Denied' }] });
  expect(isSuccess(exchange)).toBe(true);
  expect(isSuccess({ ...exchange, request: toMessage({ query: '{ a }' }) })).toBe(false);
});

test.for([
  [{ count: 0 }, { count: 1 }],
  [
    { id: 1, title: 'a', done: true },
    { id: 1, title: 'a', done: false },
  ],
  [
    { code: 'x7Kp', url: '/a' },
    { code: 'b2Qz', url: '/a' },
  ],
  [
    { status: 'queued', message: 'Wait' },
    { status: 'running', message: 'Soon' },
  ],
  [
    { items: [1], next: 'a' },
    { items: [], next: null },
  ],
  [
    { code: 0, data: { n: 1 } },
    { code: 0, data: null },
  ],
  [
    { statusCode: 201, message: 'Created' },
    { statusCode: 200, message: 'Updated' },
  ],
])('%j and %j only differ in their data', ([usual, other]) => {
  expect(findDoubt(respond(other), respond(usual))).toBeNull();
});

test.for([
  [
    [
      { code: 1, data: [1] },
      { code: 0, msg: 'No' },
    ],
    'response.body.code === 1',
  ],
  [[{ errno: 0 }, { errno: 7 }, { up: true }], '(response.body.errno ?? 0) === 0'],
  [[{ code: '0000', msg: '' }], "response.body.code === '0000'"],
  [[{ ok: true }, { ok: false }], 'response.body.ok !== false'],
  [[{ code: 10_001, msg: 'Log in' }], null],
  [[{ id: 1, code: 0, data: 1 }, { ok: true }], null],
])('for %j, proposes %s', ([bodies, expected]) => {
  expect(proposeCondition(bodies.map(respond))).toBe(expected);
});
