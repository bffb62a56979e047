import { expect, test } from 'vitest';

import { Comparison } from '../../../src/services/experiments/compare.ts';
import { Traces } from '../../../src/services/experiments/traces.ts';

const comparison = new Comparison([], 0);
const outcome = (orders: unknown[], effects: unknown[] = []) => ({
  reads: { 'GET /orders': orders },
  effects: { bank: effects },
  stored: {},
  followUps: {},
  responses: [],
});
const PAID = { state: 'a', cents: 5 };
const CHARGE = { request: 'POST /x', body: { kind: 'k', attempt: 1 } };
const FINDINGS = ['hasRepeatedEffect', 'hasStandingEffect', 'hasNewEffect'];

test.for([
  ['another label', outcome([{ ...PAID, state: 'b' }]), ['GET /orders']],
  ['the label of a step in between', outcome([{ ...PAID, state: 'step' }]), []],
  ['a second row', outcome([PAID, PAID]), []],
  ['another amount', outcome([{ ...PAID, cents: '10.00' }]), []],
  ['the charge alone', outcome([], [CHARGE]), ['hasStandingEffect']],
  [
    'a second attempt',
    outcome([PAID], [CHARGE, { ...CHARGE, body: { kind: 'k', attempt: 2 } }]),
    ['hasRepeatedEffect', 'hasStandingEffect'],
  ],
  [
    'a request of another kind',
    outcome([], [CHARGE, { ...CHARGE, body: { kind: 'l' } }]),
    ['hasNewEffect'],
  ],
])('a trial that leaves %s', ([, disturbed, expected]) => {
  const traces = new Traces(comparison, disturbed, {
    omitted: outcome([]),
    done: [outcome([PAID], [CHARGE])],
    others: [outcome([{ ...PAID, state: 'step' }])],
  });
  expect([...FINDINGS.filter((name) => traces[name]), ...traces.labelledReads]).toEqual(expected);
});

test('the values of ids are not compared, but a repeated one is', () => {
  const withIds = (...ids: number[]) => outcome(ids.map((id) => ({ id })));
  expect(comparison.matches(withIds(1, 2), withIds(4, 3), ['reads'])).toBe(true);
  expect(comparison.listUnmatchedIds(withIds(1, 2), withIds(4, 3))).toEqual([]);
  const [use] = comparison.listUnmatchedIds(withIds(1, 2), withIds(1, 1));
  expect(use.location).toBe('id in GET /orders');
  const accepting = new Comparison([], 0, [use.location]);
  expect(accepting.listUnmatchedIds(withIds(1, 2), withIds(1, 1))).toEqual([]);
});

test('one renaming must fit the reads and the effects', () => {
  const uuid = (digit: number) => `0000000${digit}-0000-4000-8000-000000000000`;
  const charge = (ada: number, bob: number, charged: number) =>
    outcome(
      [
        { name: 'ada', id: uuid(ada) },
        { name: 'bob', id: uuid(bob) },
      ],
      [{ request: `POST /charges/${uuid(charged)}` }],
    );
  expect(comparison.listUnmatchedIds(charge(1, 2, 1), charge(4, 3, 4))).toEqual([]);
  expect(comparison.listUnmatchedIds(charge(1, 2, 1), charge(4, 3, 3))).not.toEqual([]);
});

test.for([
  ['serial numbers', [1, 2], [11, 12], true],
  ['tokens', ['aaaaaaa1', 'aaaaaaa2'], ['bbbbbbb1', 'bbbbbbb2'], true],
  ['times', ['10:00:01', '10:00:02'], ['10:00:03', '10:00:04'], false],
])('a control run shows whether two equal %s are a duplicate', ([, serial, control, isId]) => {
  const show = (values: unknown[]) => outcome(values.map((value) => ({ value })));
  const learned = new Comparison([], 0);
  learned.learn(show(serial), show(control));
  expect(learned.listUnmatchedIds(show([serial[0], serial[0]]), show(serial)).length > 0).toBe(
    isId,
  );
});
