import { test as property, fc } from '@fast-check/vitest';
import { expect, test } from 'vitest';

import { ValueTable } from '../../src/history/value-table.ts';

const text = fc.string({ unit: fc.constantFrom('a', 'b', '\0', 'é', '键', '😀'), maxLength: 4 });

property.prop([fc.array(fc.tuple(text, fc.boolean()), { minLength: 50, maxLength: 300 })])(
  'a string has the same code whether it is interned as a string or as bytes',
  (all) => {
    const values = new ValueTable();
    const codes = all.map(([one, asBytes]) => {
      const bytes = Buffer.from(`"${one}"`);
      return asBytes ? values.internBytes(bytes, 1, bytes.length - 1) : values.intern(one);
    });
    const texts = all.map(([one]) => one);
    expect(codes.map((code) => values.decode(code))).toEqual(texts);
    expect(new Set(codes).size).toBe(new Set(texts).size);
  },
);

test('strings with the same hash get different codes', () => {
  const values = new ValueTable();
  // These strings have the same length and the same FNV-1a hash.
  const texts = ['declinate', 'macallums'];
  const codes = texts.map((one) => values.internBytes(Buffer.from(one), 0, one.length));
  expect(codes.map((code) => values.decode(code))).toEqual(texts);
  expect(texts.map((one) => values.intern(one))).toEqual(codes);
});
