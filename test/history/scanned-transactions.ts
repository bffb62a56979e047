import { test as property, fc } from '@fast-check/vitest';
import { expect } from 'vitest';

import { HistoryError } from '../../src/history/history-error.ts';
import { parseHistory } from '../../src/history/formats/read-history.ts';

const scalar = fc.constantFrom<unknown>(0, 1, -1, 2 ** 30, 1e15, 0.5, null, true, '1', 'é', 'a"b');
const part = fc.oneof(
  { weight: 8, arbitrary: fc.nat(2) },
  { weight: 2, arbitrary: scalar },
  fc.constantFrom<unknown>({ a: 1 }, [1], [['r', 1, null]]),
);
const name = fc.oneof(
  { weight: 4, arbitrary: fc.constantFrom('r', 'w', 'append') },
  fc.constantFrom('read', 'write', ':r', ':append', ':read'),
);
const step = fc.tuple(name, part, fc.oneof(part, fc.array(part, { maxLength: 3 })));
export const transaction = fc.array(step, { maxLength: 3 });

/** Defines the test that compares the transaction scanner with the parser on random lines. */
export function testScannedTransactions(numRuns: number): void {
  /**
   * Parses the lines with the parser (`final`) or the scanner (`other`). Both names have the same
   * length, so columns match.
   */
  function outcome(values: readonly string[], f: string, field: 'final' | 'other'): unknown {
    const lines = values.map((value, index) => {
      const type = index % 2 === 0 ? 'invoke' : 'ok';
      return `{"${field}":0,"process":0,"type":"${type}","value":${value},"f":"${f}"}`;
    });
    try {
      return parseHistory(lines.join('\n'), { format: 'jsonl' }).history.operations();
    } catch (error) {
      if (!(error instanceof HistoryError)) throw error;
      return error.message;
    }
  }
  const damage = fc.constantFrom('', '"', '[', ']', ',', '0', '-', '.', 'e', '\\', ' ', '\t');

  property.prop(
    [
      fc.array(transaction, { minLength: 4, maxLength: 12 }),
      fc.constantFrom('txn', 'txn', 'read'),
      fc.constantFrom(',', ', '),
      fc.option(fc.tuple(fc.nat(), damage, fc.nat(1)), { freq: 2 }),
    ],
    { numRuns },
  )(
    'scanned transactions give the same result or error as the parser',
    (all, f, comma, damaged) => {
      const texts = all.map((one) => JSON.stringify(one).replaceAll(',', comma));
      if (damaged !== null) {
        const [where, put, cut] = damaged;
        const last = texts.pop()!;
        const at = where % last.length;
        texts.push(last.slice(0, at) + put + last.slice(at + cut));
      }
      expect(outcome(texts, f, 'other')).toEqual(outcome(texts, f, 'final'));
    },
  );
}
