import { expect, test } from 'vitest';
import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import { parseHistory } from '../../../src/history/formats/read-history.ts';

const verdictOf = (...events: readonly object[]): string | undefined => {
  const text = events.map((event) => `${JSON.stringify(event)}\n`).join('');
  return checkAll(parseHistory(text).history, { only: ['strict-serializable'] }).verdicts[0]
    ?.verdict;
};

const written = (write: string) => ({
  type: 'invoke',
  process: 0,
  f: 'txn',
  value: [[write, 'x', 1]],
});
const reads = (read: string, value: unknown) =>
  ['invoke', 'ok'].map((type) => ({
    type,
    process: 1,
    f: 'txn',
    value: [[read, 'x', type === 'ok' ? value : null]],
  }));

test.each([
  ['w', 'r'],
  ['W', 'R'],
  ['Write', 'Read'],
])('accepts %s and %s as a write and a read, and a write without a result', (write, read) => {
  const done = { type: 'ok', process: 0, f: 'txn', value: null };
  expect(verdictOf(written(write), done, ...reads(read, 1))).toBe('holds');
  expect(verdictOf(written(write), done, ...reads(read, null))).toBe('violated');
});

test('a successful read without a result is an error that names the transaction', () => {
  const [invocation] = reads('r', null);
  expect(() => verdictOf(invocation!, { type: 'ok', process: 1, f: 'txn', value: null })).toThrow(
    /transaction #0 .* null/,
  );
});
