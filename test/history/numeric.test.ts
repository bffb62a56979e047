import { expect, it } from 'vitest';

import {
  addNumerics,
  compareNumerics,
  numericsMatch,
  toNumeric,
} from '../../src/history/numeric.ts';

it.each([
  ['12', 12],
  [' -1.50 ', -1.5],
  ['1e3', 1000],
  ['.5', 0.5],
  ['-0', 0],
  ['9007199254740993', 9007199254740993n],
  ['1.000000000000000001', '1.000000000000000001'],
  ['0.30000000000000004', 0.1 + 0.2],
])('parses the string %j without loss', (text, expected) => {
  expect(toNumeric(text)).toBe(expected);
});

it.each(['', ' ', '.', '1,5', '0x10', '12 EUR', 'NaN', NaN, Infinity, true, null, {}])(
  '%j is not a number',
  (value) => {
    expect(toNumeric(value)).toBeUndefined();
  },
);

it('adds and compares exactly', () => {
  expect(addNumerics(0.1, 0.2)).toBe(0.3);
  expect(addNumerics(Number.MAX_SAFE_INTEGER, 2)).toBe(9007199254740993n);
  expect(addNumerics(9007199254740993n, -0.01)).toBe('9007199254740992.99');
  expect(compareNumerics('9007199254740992.99', 9007199254740993n)).toBe(-1);
  expect(compareNumerics('1.000000000000000001', -Infinity)).toBe(1);
});

it('tolerates only the rounding error of a double', () => {
  expect(numericsMatch(0.1 + 0.2, 0.3)).toBe(true);
  expect(numericsMatch(0.1 + 0.2 - 0.3, 0)).toBe(true);
  expect(numericsMatch(10_000_000_000, 9_999_999_999)).toBe(false);
  expect(numericsMatch(1e12 + 0.01, 1e12 + 0.02)).toBe(false);
  expect(numericsMatch(1e10 + 0.1 + 0.2, 1e10 + 0.4)).toBe(false);
});
