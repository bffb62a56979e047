import { expect, test } from 'vitest';

import { Comparison } from '../../../src/scenario/services/experiments/compare.ts';
import { Traces } from '../../../src/scenario/services/experiments/traces.ts';

const comparison = new Comparison([], 0);
const outcome = (orders: unknown[], effects: unknown[] = []) => ({
  reads: { 'GET /orders': orders },
  effects: { bank: effects },
  stored: {},
  responses: [],
});
const PAID = { state: 'a', cents: 5 };
const CHARGE = { request: 'POST /x', body: { kind: 'k', attempt: 1 } };
const FINDINGS = ['hasRepeatedEffect', 'hasOwnEffect', 'hasNewEffect', 'hasNewLabel'];

test.for([
  ['another label', outcome([{ ...PAID, state: 'b' }]), ['hasNewLabel']],
  ['the label of a step in between', outcome([{ ...PAID, state: 'step' }]), []],
  ['a second row', outcome([PAID, PAID]), []],
  ['another amount', outcome([{ ...PAID, cents: '10.00' }]), []],
  ['the charge alone', outcome([], [CHARGE]), ['hasOwnEffect']],
  [
    'a second attempt',
    outcome([PAID], [CHARGE, { ...CHARGE, body: { kind: 'k', attempt: 2 } }]),
    ['hasRepeatedEffect', 'hasOwnEffect'],
  ],
  [
    'a request of another kind',
    outcome([], [CHARGE, { ...CHARGE, body: { kind: 'l' } }]),
    ['hasOwnEffect', 'hasNewEffect'],
  ],
])('a trial that leaves %s', ([, disturbed, expected]) => {
  const traces = new Traces(comparison, disturbed, {
    omitted: outcome([]),
    done: [outcome([PAID], [CHARGE])],
    others: [outcome([{ ...PAID, state: 'step' }])],
  });
  expect(FINDINGS.filter((name) => traces[name])).toEqual(expected);
});

test('the values of ids are not compared, but a repeated one is', () => {
  const withIds = (...ids: number[]) => outcome(ids.map((id) => ({ id })));
  expect(comparison.matches(withIds(1, 2), withIds(4, 3), ['reads'])).toBe(true);
  expect(comparison.matches(withIds(1, 2), withIds(1, 1), ['reads'])).toBe(false);
});
