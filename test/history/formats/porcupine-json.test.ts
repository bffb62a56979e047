import { describe, expect, it } from 'vitest';

import { parseHistory } from '../../../src/history/formats/read-history.ts';
import { readOrLocate } from './outcome.ts';

const WRITE = { ClientId: 1, Input: { f: 'write', value: 1 }, Call: 0, Output: null, Return: 10 };

/** Reads one operation per line. Each differs from `WRITE` by the given fields. */
const read = (...changes: readonly object[]) =>
  parseHistory(changes.map((change) => JSON.stringify({ ...WRITE, ...change })).join('\n'), {
    format: 'porcupine-json',
  });

describe("an operation in Porcupine's format", () => {
  it.each([
    [{}, { process: 1, f: 'write', input: 1, output: undefined, status: 'ok' }],
    [{ Input: { f: 'read' } }, { output: null }],
    [{ Input: { f: 'read' }, Output: 3 }, { output: 3 }],
    [
      { Input: { F: 'read' }, Output: { Value: 3 } },
      { f: 'read', output: 3 },
    ],
    [{ Output: { status: 'fail', error: 'full' } }, { status: 'fail', error: 'full' }],
    [{ Output: { revision: 2 } }, { status: 'ok' }],
    [{ Input: { f: 'acquire' }, Output: {} }, { status: 'ok' }],
    [{ Return: 0 }, { complete: 1 }],
    [{ Return: null }, { complete: Infinity }],
    [{ Return: '9223372036854774999' }, { complete: 1 }],
    [{ Return: '9223372036854775000' }, { complete: Infinity }],
    [{ Call: '2024-05-01T12:00:00Z', Return: '9223372036854775807' }, { complete: Infinity }],
    [
      { Metadata: { process: 'c', callUs: 5, returnUs: 6 } },
      { process: 'c', invokeTimeUs: 5, completeTimeUs: 6 },
    ],
    [{ Input: { Op: 2, Key: 'x', Value: 'a' } }, { f: 'append', key: 'x', input: 'a' }],
    [
      { Input: { Op: 0, Key: 'x', Value: '' }, Output: { Value: 'a' } },
      { f: 'get', input: undefined, output: 'a' },
    ],
  ])('is read with %j', (change, expected) => {
    expect(read(change).history.operation(0)).toMatchObject(expected);
  });

  it.each([
    { Call: 11 },
    { Call: null },
    { Return: 'soon' },
    { Call: '2024-05-01T12:00:00Z', Return: '2024-05-01T12:00:01Z' },
    { Input: 'write' },
    { Input: { Op: 1 } },
    { Input: { Op: 3, Key: 'x' } },
    { Input: { f: 'read' }, Output: { result: 1 } },
    { operations: 1 },
  ])('is rejected with %j', (change) => {
    expect(readOrLocate(() => read({}, change))).toBe('error at 2:1');
  });

  it.each([
    [{ Op: 1, Key: 'x', Value: 'a' }, ''],
    [{ Op: 1, Key: 'x', Value: 1 }, null],
    [{ Op: 'write', Value: 'a' }, null],
  ])('with the input %j implies the initial value %j', (Input, initial) => {
    expect(read({ Input }).history.dialect.initial).toBe(initial);
  });
});

it.each([
  ['they overlap', {}, { Call: 9 }, true],
  ['they touch', {}, { Call: 10 }, false],
  ['the first has an unknown outcome', { Output: { status: 'info' } }, { Call: 9 }, false],
  ['the first never returns', { Return: null }, { Call: 9 }, false],
  ['one has another ClientId', { ClientId: 1 }, { Call: 9 }, false],
  ['one names its process', { Metadata: { process: 1 } }, { Call: 9 }, false],
])('decides whether a ClientId of 0 is unset in two operations if %s', (_, a, b, isUnset) => {
  const { history, notes } = read({ ClientId: 0, ...a }, { ClientId: 0, Return: 20, ...b });
  expect(history.columns.gaps?.map(({ missing }) => missing) ?? []).toEqual(
    isUnset ? ['clients'] : [],
  );
  expect(notes.length > 0).toBe(isUnset);
});
