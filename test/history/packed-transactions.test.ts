import { test as property, fc } from '@fast-check/vitest';
import { describe, expect, it } from 'vitest';

import { canonicalJson } from '../../src/history/canonical-json.ts';
import { SequenceTable } from '../../src/history/sequence-table.ts';
import { ValueTable } from '../../src/history/value-table.ts';
import { testScannedTransactions, transaction } from './scanned-transactions.ts';

describe('transactions in a value table', () => {
  property.prop([fc.array(transaction, { maxLength: 40 })], { numRuns: 40 })(
    'round-trip, and have equal codes exactly if their JSON is equal',
    (all) => {
      const values = new ValueTable();
      const codes = all.map((one) => values.intern(one));
      expect(codes.map((code) => values.decode(code))).toEqual(all);
      expect(codes.map((code) => values.text(code))).toEqual(all.map(canonicalJson));
      expect(all.map((one) => values.intern(structuredClone(one)))).toEqual(codes);
      expect(new Set(codes).size).toBe(new Set(all.map(canonicalJson)).size);
    },
  );

  it('keep an undefined value, and equal the same transaction with null', () => {
    const values = new ValueTable();
    const code = values.intern([['r', 1, undefined]]);
    expect(values.decode(code)).toStrictEqual([['r', 1, undefined]]);
    expect(values.intern([['r', 1, null]])).toBe(code);
  });

  it('distinguish thousands of lists, including prefixes of each other', () => {
    const table = new SequenceTable();
    const lists = Array.from({ length: 5000 }, (_, index) =>
      new Array<number>(1 + (index % 10)).fill(Math.floor(index / 10)),
    );
    for (let round = 0; round < 2; round++)
      expect(lists.map((list) => table.intern(list, list.length))).toEqual([...lists.keys()]);
    expect(lists.map((_, id) => [...table.at(id)])).toEqual(lists);
  });
});

testScannedTransactions(60);
