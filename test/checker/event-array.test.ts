import { expect, it } from 'vitest';

import { check } from '../../src/checker/check.ts';
import { checkAll } from '../../src/checker/consistency/lattice/check-all.ts';
import type { HistoryEvent } from '../../src/history/formats/event-array.ts';
import { HistoryError } from '../../src/history/history-error.ts';

const writeThenRead = (value: number): HistoryEvent[] => [
  { process: 0, type: 'invoke', f: 'write', value: 1 },
  { process: 0, type: 'ok', f: 'write', value: 1 },
  { process: 1, type: 'invoke', f: 'read' },
  { process: 1, type: 'ok', f: 'read', value },
];

it('checks an array of events', () => {
  expect([1, 2].map((value) => check(writeThenRead(value)).verdict)).toEqual(['holds', 'violated']);
  expect(checkAll(writeThenRead(1)).operations).toBe(2);
});

it('rejects any other value with the name of the function', () => {
  expect(() => check('history.jsonl' as never)).toThrow('check() got string');
});

it.each([null, 7, { op: 'read', start: 0, end: 1 }])(
  'rejects the element %j with its position',
  (element) => {
    expect(() => check([...writeThenRead(1), element as never])).toThrow(
      expect.objectContaining({ name: 'HistoryError', line: 5 }),
    );
  },
);

it.each([null, {}, []])('rejects %j as a history', (input) => {
  expect(() => check(input as never)).toThrow(HistoryError);
  expect(() => checkAll(input as never)).toThrow(HistoryError);
});
