import { describe, expect, it } from 'vitest';
import { HistoryBuilder } from '../../src/history/history-builder.ts';
import { NEVER } from '../../src/history/history.ts';
import { ABSENT, NULL_VALUE, ValueTable } from '../../src/history/value-table.ts';
import { matchMessage } from '../message.ts';

describe('a history builder', () => {
  it('stores operations in columns and returns them as plain objects', () => {
    const builder = new HistoryBuilder();
    builder.invoke(0, 'write', 'x', 1, 10, 1);
    builder.invoke(7, 'read', 'x', undefined, 11, 2);
    builder.complete(0, 'ok', 1, 12, null, 3);
    builder.complete(7, 'ok', null, 13, undefined, 4);
    const history = builder.build();
    expect(history.length).toBe(2);
    expect(history.operation(0)).toEqual({
      index: 0,
      process: 0,
      f: 'write',
      key: 'x',
      input: 1,
      output: 1,
      status: 'ok',
      error: null,
      invoke: 0,
      complete: 2,
      invokeTimeUs: 10,
      completeTimeUs: 12,
      line: 1,
      completeLine: 3,
    });
    expect(history.operation(1)).toMatchObject({ process: 7, output: null, input: undefined });
    expect(() => history.operation(2)).toThrow('no operation 2');
  });

  it('treats a pending operation and one that ends with info as never completing', () => {
    const builder = new HistoryBuilder();
    builder.invoke(0, 'write', undefined, 1);
    builder.complete(0, 'info', undefined, NaN, 'timed out');
    builder.invoke(1, 'write', undefined, 2);
    const history = builder.build();
    expect([...history.columns.complete]).toEqual([NEVER, NEVER]);
    expect(history.operation(0)).toMatchObject({ status: 'info', error: 'timed out' });
    expect(history.operation(1)).toMatchObject({ status: 'info', complete: Infinity, error: null });
  });

  it('rejects a completion without an invocation, with the file, the line and the fix', () => {
    const builder = new HistoryBuilder('h.jsonl');
    expect(() => builder.complete(3, 'ok', 1, NaN, null, 5, 2)).toThrow(
      matchMessage('h.jsonl:5:2', 3, '"invoke"'),
    );
  });

  it('rejects two open operations on one process', () => {
    const builder = new HistoryBuilder();
    builder.invoke(3, 'read', undefined, undefined, NaN, 1);
    expect(() => builder.invoke(3, 'write', undefined, 1, NaN, 2)).toThrow(
      matchMessage('line 2', 3, 'write', 'read', 'line 1'),
    );
  });

  it('lets a process continue after an info, but not complete that operation again', () => {
    const builder = new HistoryBuilder();
    builder.invoke(3, 'read', undefined, undefined);
    builder.complete(3, 'info');
    expect(() => builder.complete(3, 'ok')).toThrow(matchMessage('"info"'));
    builder.invoke(3, 'read', undefined, undefined);
    expect(builder.build().operations()).toMatchObject([{ process: 3 }, { process: 3 }]);
  });

  it('makes operations that touch concurrent when ordering by time', () => {
    const builder = new HistoryBuilder();
    builder.invoke(0, 'write', undefined, 1, 10);
    builder.complete(0, 'ok', 1, 20);
    builder.invoke(1, 'read', undefined, undefined, 20);
    builder.complete(1, 'ok', 1, 30);
    builder.invoke(2, 'read', undefined, undefined, 31);
    builder.complete(2, 'ok', 1, 32);
    const byLine = builder.build().columns;
    expect(byLine.complete[0]! < byLine.invoke[1]!).toBe(true);
    const byTime = builder.build({ order: 'time' }).columns;
    expect(byTime.complete[0]! < byTime.invoke[1]!).toBe(false);
    expect(byTime.complete[1]! < byTime.invoke[2]!).toBe(true);
  });

  it('rejects an event without a time when ordering by time', () => {
    const builder = new HistoryBuilder();
    builder.invoke(0, 'write', undefined, 1);
    expect(() => builder.build({ order: 'time' })).toThrow(/has no time/);
  });

  it('grows past its first capacity without losing a column', () => {
    const builder = new HistoryBuilder();
    for (let i = 0; i < 1000; i++) {
      builder.invoke(i % 5, 'write', i % 7, i, i, 2 * i + 1);
      builder.complete(i % 5, 'ok', i, i + 0.5, null, 2 * i + 2);
    }
    const history = builder.build();
    expect(history.operation(999)).toMatchObject({
      process: 4,
      key: 999 % 7,
      input: 999,
      output: 999,
      line: 1999,
      completeLine: 2000,
    });
  });
});

describe('the value table', () => {
  it('gives equal values equal codes, whatever the order of object keys', () => {
    const table = new ValueTable();
    expect(table.intern({ a: 1, b: [2, null] })).toBe(table.intern({ b: [2, null], a: 1 }));
    expect(table.intern('1')).not.toBe(table.intern(1));
    expect(table.intern('null')).not.toBe(table.intern(null));
    expect(table.intern(null)).toBe(NULL_VALUE);
    expect(table.intern(undefined)).toBe(ABSENT);
    expect(table.intern(-0)).toBe(table.intern(0));
  });

  it('round-trips integers, fractions, big integers, strings and structures', () => {
    const table = new ValueTable();
    const big = 12345678901234567890n;
    for (const value of [0, 1, -1, 2 ** 30 - 1, -(2 ** 30), 2 ** 30, 2 ** 40, 1.5, 'x', true, [1]])
      expect(table.decode(table.intern(value))).toEqual(value);
    expect(table.decode(table.intern(big))).toBe(big);
    expect(table.intern(big)).not.toBe(table.intern(big + 1n));
    expect(table.text(table.intern(big))).toBe('12345678901234567890');
    expect(table.intern(5n)).toBe(table.intern(5));
  });

  it('rejects a value that is not plain data', () => {
    expect(() => new ValueTable().intern(() => 1)).toThrow(matchMessage('JSON'));
  });
});

describe('the state of a process in a builder', () => {
  it.each([
    [7, '7', 1],
    ['7', 7, 1],
    [7, '07', 2],
    [0, '', 2],
  ])('%j and %j are %d processes', (first, second, count) => {
    const builder = new HistoryBuilder();
    expect([builder.processIndex(first), builder.processIndex(second)]).toEqual([0, count - 1]);
  });

  it('follows its invocations and completions', () => {
    const builder = new HistoryBuilder();
    const p = builder.processIndex('a');
    const getState = () => [
      builder.isFree(p),
      builder.openFunction('a'),
      builder.openFunctionIndex(p),
      builder.endedUnknown('a'),
      builder.events,
    ];
    expect(getState()).toEqual([true, undefined, -1, false, 0]);
    builder.invoke('a', 'read', undefined, null);
    expect(getState()).toEqual([false, 'read', 0, false, 1]);
    builder.complete('a', 'info');
    expect(getState()).toEqual([true, undefined, -1, true, 1]);
    builder.invoke('a', 'write', undefined, 1);
    expect(getState()).toEqual([false, 'write', 1, false, 2]);
    builder.complete('a', 'fail');
    expect(getState()).toEqual([true, undefined, -1, false, 3]);
  });
});

describe('the optional columns of a history', () => {
  it('are absent unless they were recorded', () => {
    const builder = new HistoryBuilder();
    builder.invoke(0, 'read', undefined, null);
    const { timeRestUs, final, place, gaps, undivided, precedesFrom } = builder.build().columns;
    expect([timeRestUs, final, place, gaps, undivided, precedesFrom].filter(Boolean)).toEqual([]);
  });

  it('keep their entries when the builder grows', () => {
    const builder = new HistoryBuilder();
    const indices = Array.from({ length: 20 }, (_, index) => index);
    for (const index of indices) {
      builder.invoke(index, 'read', undefined, null);
      builder.refineTime(index, false, 2 * index);
      builder.refineTime(index, true, 2 * index + 1);
    }
    builder.markFinal(18);
    builder.putAt(1, 0);
    const { timeRestUs, final, place } = builder.build().columns;
    expect([...timeRestUs!]).toEqual([...Array(40).keys()]);
    expect([...final!]).toEqual(indices.map((index) => Number(index === 18)));
    expect([...place!]).toEqual(indices.map((index) => (index === 1 ? 0 : NaN)));
  });

  it('list the first cause of each kind of missing input', () => {
    const builder = new HistoryBuilder();
    builder.addGap('clients', 'first', true);
    builder.addGap('clients', 'second');
    builder.addGap('real-time', 'third');
    expect(builder.build().columns.gaps).toEqual([
      { missing: 'clients', cause: 'first', isByName: true },
      { missing: 'real-time', cause: 'third' },
    ]);
  });
});

it('a history does not change when its builder records more', () => {
  const builder = new HistoryBuilder();
  builder.invoke(0, 'read', undefined, null);
  const before = builder.build();
  builder.complete(0, 'ok', 1);
  expect([before, builder.build()].map((one) => one.operation(0).status)).toEqual(['info', 'ok']);
});

it('a completion supplies a key only if the invocation had none', () => {
  const builder = new HistoryBuilder();
  for (const [process, key] of ['x', undefined].entries()) {
    const index = builder.invoke(process, 'read', key, null);
    expect(builder.hasOpenKey(process, builder.values.intern('x'))).toBe(key === 'x');
    expect(builder.supplyKey(index, 'y')).toBe(key === undefined);
  }
  expect(builder.build().operations()).toMatchObject([{ key: 'x' }, { key: 'y' }]);
});
