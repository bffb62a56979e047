import { expect, it } from 'vitest';

import { check, CheckError } from '../../../src/checker/index.ts';
import { parseHistory } from '../../../src/history/index.ts';

function checkRow(row: object, fields?: object) {
  const text = `${JSON.stringify({ client: 'a', key: 'x', start: 1, end: 2, ...row })}\n`;
  return check(parseHistory(Buffer.from(text), { file: 'h.jsonl', fields }).history).verdict;
}

it.each([
  { op: 'write', value: 1, result: { status: 409 } },
  { op: 'write', value: 1, result: { error: 'conflict' } },
  { op: 'cas', value: [null, 2], result: { ok: false } },
  { op: 'acquire', result: false },
])('%j does not count as a success', (row) => {
  expect(() => checkRow(row)).toThrow(CheckError);
  expect(checkRow(row, { result: 'ignore' })).toBe('holds');
});

it.each([
  { op: 'write', value: 1, result: { status: 200, error: null } },
  { op: 'write', value: { status: 'failed' }, result: { status: 'failed' } },
  { op: 'cas', value: [null, 2], result: { swapped: true } },
  { op: 'acquire', result: true },
])('%j is a success', (row) => {
  expect(checkRow(row)).toBe('holds');
});
