import { describe, expect, it } from 'vitest';

import {
  formatOperationTable,
  formatOutcome,
  formatRequest,
} from '../../../src/history/formats/operation-text.ts';
import { matchMessage } from '../../message.ts';

describe('an operation is formatted', () => {
  it.each([
    [{ f: 'write', key: 'x', input: 2 }, 'write x 2'],
    [{ f: 'write', key: 'x', input: null }, 'write x null'],
    [{ f: 'read', key: 'x', input: null }, 'read x'],
    [{ f: 'cas', key: 'x', input: [1, 2] }, 'cas x 1 -> 2'],
    [{ f: 'dequeue', key: undefined, input: undefined }, 'dequeue'],
    [{ f: 'write', key: 'a\nb', input: 1 }, 'write a\\nb 1'],
  ])('as a request: %o', (request, text) => {
    expect(formatRequest(request)).toBe(text);
  });

  it.each([
    [{ f: 'read', status: 'ok', output: null }, 'ok -> null'],
    [{ f: 'dequeue', status: 'ok', output: 7 }, 'ok -> 7'],
    [{ f: 'write', status: 'ok', input: 2, output: 2 }, 'ok'],
    [{ f: 'increment', status: 'ok', output: 3 }, 'ok -> 3'],
    [{ f: 'cas', status: 'fail', error: 'compare' }, matchMessage('did not match')],
    [{ f: 'cas', status: 'fail', error: 'no leader' }, 'failed (no leader)'],
    [{ f: 'write', status: 'info' }, matchMessage()],
  ] as const)('as an outcome: %o', (operation, text) => {
    expect(formatOutcome(operation)).toEqual(text);
  });

  it('as a table row, with a long list truncated and its length shown', () => {
    const output = Array.from({ length: 1_000 }, (_, index) => index);
    const [line] = formatOperationTable(
      [{ index: 4, f: 'read', key: 's', status: 'ok', output }],
      () => 'c1',
      () => '1 s - 2 s',
    );
    expect(line).toMatch(
      /^ {4}#4 {2}c1 {2}read s {2}1 s - 2 s {2}ok -> \[0,1,2,.*\.\.\. \(1000\)$/,
    );
    expect(line!.length).toBeLessThan(100);
  });
});
