import { expect, test } from 'vitest';

import { suggestForRace, suggestForWrite } from '../../../src/services/experiments/fixes.ts';

const [DATABASE, CACHE, MOCK] = [1, 2, 3];

/** Returns a call that accesses one row or key. */
function access(protocol: string, mode: string, key: string | null = 'a', more = {}): object {
  return {
    protocol,
    to: { redis: CACHE, http: MOCK }[protocol] ?? DATABASE,
    effect: mode === 'read' ? 'read' : 'write',
    data: [{ mode, table: protocol === 'redis' ? null : 'items', key }],
    pattern: `${mode} ${protocol}`,
    site: 'server.js:1',
    response: null,
    transaction: null,
    ...more,
  };
}

const readAnd = (protocol: string, mode: string, key = 'a'): object[] => [
  access(protocol, 'read', null),
  access(protocol, mode, key),
];
const UPDATE = readAnd('postgres', 'update');
const failWith = (code: string): object[] => [
  access('postgres', 'update', 'a', { response: { code } }),
];
const ERROR = { difference: { effect: 'error' } };

/** The first operation was paused after its first call. */
function suggest(first: object[], second = first, change: Record<string, unknown> = {}) {
  const { race, difference = {}, isRead = false, request = {} } = change;
  return suggestForRace(
    { requests: request === null ? [{}] : [{}, {}], ...(race as object) } as never,
    { difference, call: first[0], samples: [{ isRead }] } as never,
    [first, second].map((calls) => ({ request, calls })) as never,
  );
}

test.for<[string, ...Parameters<typeof suggest>]>([
  ['in the same order', failWith('40P01'), [], ERROR],
  ['Retry the transaction when', failWith('40001'), [], ERROR],
  ['respond with 409', failWith('11000'), [], ERROR],
  ['A refused request', UPDATE, UPDATE, { difference: { reference: { responses: [{}, null] } } }],
  ['when one ends while others wait', UPDATE, UPDATE, { race: { burst: 5 } }],
  ['Enqueue it after', UPDATE, UPDATE, { race: { background: 'running', requests: [{}] } }],
  ['in one step: without', [access('http', 'read')]],
  ['the same work', UPDATE, UPDATE, { request: null }],
  [
    'caches a value',
    [access('postgres', 'read'), access('redis', 'replace')],
    [access('postgres', 'update')],
    { isRead: true },
  ],
  ['Write only the fields', UPDATE, [access('postgres', 'update')]],
  ['one atomic command', readAnd('redis', 'replace')],
  ['Add a unique constraint', readAnd('mongodb', 'insert')],
  ['Lock all rows', UPDATE, readAnd('postgres', 'update', 'b')],
  ['in one document', readAnd('mongodb', 'update'), readAnd('mongodb', 'update', 'b')],
  ['or take a row lock', UPDATE],
  ['computes the value in the database.', readAnd('mongodb', 'update')],
  ['one replica', UPDATE, UPDATE, { race: { replicas: 2 } }],
])('the advice for a race includes "%s"', ([advice, ...race]) => {
  expect(suggest(...race)).toContain(advice);
});

test('a race without a known pattern gets no advice', () => {
  expect(suggest(failWith('22012'), [], ERROR)).toBeNull();
  expect(suggest([access('postgres', 'update')])).toBeNull();
  expect(suggest([access('postgres', 'read'), access('redis', 'replace')], UPDATE)).toBeNull();
  expect(suggest(UPDATE)).not.toContain('replica');
});

const [INSERT, POST] = [access('postgres', 'insert'), access('http', 'update')];

/** `calls` are those of the request without a fault, and the first of them was interrupted. */
function suggestAfterFault(calls: object[], change: Record<string, unknown> = {}) {
  const { effect = 'partial', commitCount = 0, sent = calls, isSuccess = true } = change;
  return suggestForWrite({
    outcome: { responses: [{ isSuccess }], calls: sent },
    references: [{ calls }],
    call: calls[0] ?? null,
    difference: { effect },
    samples: [{ commitCount }],
  } as never);
}

test.for<[string, ...Parameters<typeof suggestAfterFault>]>([
  ['Send an idempotency key', [POST], { effect: 'repeated' }],
  ['was repeated', [INSERT], { effect: 'repeated' }],
  ['Respond only after', [INSERT], { effect: 'lost' }],
  ['Store the pending work before', [INSERT], { effect: 'unfinished' }],
  ['was repeated', [INSERT], { sent: [INSERT, INSERT] }],
  ['Use an outbox', [INSERT, POST]],
  ['Use an outbox', [POST], { commitCount: 1 }],
  ['into one transaction', [INSERT, access('postgres', 'update')]],
  ['into one transaction', [], { commitCount: 2 }],
])('the advice for a partial write includes "%s"', ([advice, ...request]) => {
  expect(suggestAfterFault(...request)).toContain(advice);
});

test('a partial write without a known pattern gets no advice', () => {
  const transaction = {};
  const together = ['insert', 'update'].map((mode) =>
    access('postgres', mode, 'a', { transaction }),
  );
  expect(suggestAfterFault(together)).toBeNull();
  expect(suggestAfterFault([POST, access('http', 'insert')])).toBeNull();
  expect(suggestAfterFault([INSERT], { sent: [INSERT, INSERT], isSuccess: false })).toBeNull();
});
