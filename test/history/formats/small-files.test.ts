import { Buffer } from 'node:buffer';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';

import { check } from '../../../src/checker/index.ts';
import {
  HistoryBuilder,
  HistoryError,
  parseHistory,
  readHistory,
  writeJsonl,
} from '../../../src/history/index.ts';
import { events, expectedOperations, WRITERS } from './written-formats.ts';

const read = (text: string | Buffer, options = {}) =>
  parseHistory(text, options).history.operations();
const toLines = (rows: readonly object[]): string =>
  rows.map((row) => JSON.stringify(row)).join('\n');

it.each(WRITERS)('a random history is read back unchanged from %s', async (_, write, hasTimes) => {
  await fc.assert(
    fc.property(events, (generated) => {
      expect(read(write(generated))).toMatchObject(expectedOperations(generated, hasTimes));
    }),
    { numRuns: 6 },
  );
});

it.each(WRITERS.filter(([name]) => /^(JSON lines|a JSON array|EDN maps|history.txt)$/.test(name)))(
  'values are kept across the chunks of a file of %s',
  async (_, write) => {
    const values = Array.from({ length: 300 }, (__, index) => `é${index}`.padEnd(250, 'x'));
    const generated = values.flatMap((value) =>
      (['invoke', 'ok'] as const).map((type) => ({
        process: 0,
        type,
        f: 'write',
        value,
        timeNs: 1n,
      })),
    );
    const folder = mkdtempSync(join(tmpdir(), 'splitbrain-chunks-'));
    onTestFinished(() => {
      rmSync(folder, { recursive: true });
    });
    writeFileSync(join(folder, 'history'), write(generated));
    const { history } = await readHistory(join(folder, 'history'));
    expect(history.operations().map(({ input }) => input)).toEqual(values);
  },
);

describe('the scanner, which takes over after the first lines', () => {
  const writeLines = (values: readonly string[], f: string, extra = ''): string =>
    values
      .flatMap((value) =>
        ['invoke', 'ok'].map(
          (type) => `{${extra}"process":0,"type":"${type}","f":"${f}","value":${value}}`,
        ),
      )
      .join('\n');
  const readOutput = (text: string): unknown => {
    try {
      return read(text, { format: 'jsonl' }).map(({ output }) => output);
    } catch (error) {
      if (error instanceof HistoryError) return error.line;
      throw error;
    }
  };
  const SCALARS = [
    ...['0', '-0', '-7', '12', '1073741824', '999999999999999', '9007199254740993', '1.5', '1e3'],
    ...['null', 'true', 'false', '""', '"1"', '"é"', '"a\\"b"', '"\\u00e9"', '"]"', '{"a":"}"}'],
    ...['[]', '[1,2]', '[1, -2]', '[null,"x"]', '[[1]]'],
  ];
  const DAMAGED = ['01', '-', '1x', 'nul', 'tru', '"a', '"\\x"', '[1', '[1 2]', '[01]', '{"a" 1}'];

  it.each([
    ['write', (value: string) => value],
    ['txn', (value: string) => `[["r",1,${value}]]`],
    ['txn', (value: string) => `[["append", ${value}, 1], ["r", "x", [${value}]]]`],
  ])('reads or rejects a value as the parser does: %s %#', (f, wrap) => {
    for (const value of [...SCALARS, ...DAMAGED]) {
      const values = [wrap('1'), wrap('2'), wrap(value), wrap('3'), wrap(value)];
      // The scanner leaves a line with the field `final` to the parser.
      const parsed = readOutput(writeLines(values, f, '"final":false,'));
      expect(readOutput(writeLines(values, f)), value).toEqual(parsed);
      expect(Array.isArray(parsed), value).toBe(SCALARS.includes(value));
    }
  });

  it.each([
    ['write', (index: number) => 'k'.repeat(index % 9) + String(index % 700)],
    ['txn', (index: number) => [['r', index % 3, new Array(index % 5).fill(index % 300)]]],
  ])('tells many similar values apart: %s', (f, create) => {
    const values = Array.from({ length: 1500 }, (_, index) => create(index));
    const texts = values.map((value) => JSON.stringify(value));
    expect(readOutput(writeLines(texts, f))).toEqual(values);
  });
});

describe('EDN', () => {
  const readValue = (value: string): unknown =>
    read(`{:process 0 :type :invoke :f :write :value ${value}}`)[0]!.input;

  it.each([
    ['(1 2)', [1, 2]],
    ['#{2 10 1}', [1, 2, 10]],
    ['#{"b" "a" "c"}', ['a', 'b', 'c']],
    ['#:n{:a 1 :m/b 2}', { 'n/a': 1, 'm/b': 2 }],
    ['\\a', 'a'],
    ['"\\u0041\\n"', 'A\n'],
    ['[1 #_ 2 3]', [1, 3]],
  ])('reads %s', (text, value) => {
    expect(readValue(text)).toEqual(value);
  });

  it.each(['##Many', '"\\q"', '\\many', '"open', '#', '[1'])('rejects %s', (text) => {
    expect(() => readValue(text)).toThrow(HistoryError);
  });
});

const INVOKE = { process: 0, type: 'invoke', f: 'write', value: 1 };
const OK = { ...INVOKE, type: 'ok' };

it.each([
  ['a name that is not text', toLines([{ ...INVOKE, f: 3 }]), {}],
  ['a completion without a name', toLines([{ ...OK, f: undefined }]), {}],
  ['a value without a key', toLines([INVOKE, OK]), { independent: true }],
  ['a nested array', `[${JSON.stringify(INVOKE)}, [${JSON.stringify(OK)}]]`, {}],
  ['a number among the events', `[${JSON.stringify(INVOKE)}, 5]`, {}],
  ['an unfinished array', `[${JSON.stringify(INVOKE)}, {"process":`, {}],
  ['a number among the maps', '[{:process 0 :type :invoke :f :read} 5]', {}],
  ['a row without a name', 'client,op,value,start,end\n1,,1,0,1', {}],
  ['completions without times', toLines([{ ...OK, time: 1 }, OK]), { order: 'time' }],
  [
    'a completion before its invocation',
    toLines([
      { ...INVOKE, time: 5 },
      { ...OK, time: 4 },
    ]),
    { order: 'time' },
  ],
  ['bytes that are not text', Buffer.from([...Buffer.from(`${toLines([INVOKE])}\n"`), 0xff]), {}],
])('rejects %s', (_, text, options) => {
  expect(() => read(text, options)).toThrow(HistoryError);
});

it('orders completions without invocations by their times', () => {
  const rows = [3, 1, 2].map((time) => ({ ...OK, value: time, time }));
  const listOrder = (order: string) =>
    read(toLines(rows), { order })
      .toSorted((a, b) => a.complete - b.complete)
      .map(({ input }) => input);
  expect([listOrder('line'), listOrder('time')]).toEqual([
    [3, 1, 2],
    [1, 2, 3],
  ]);
});

it.each([
  [true, 'holds'],
  [false, 'violated'],
])('a file keeps whether the operations of a client overlap (%s)', (overlaps, verdict) => {
  const builder = new HistoryBuilder();
  const finish = (index: number, output?: unknown): void => {
    builder.attach(index);
    builder.complete(0, 'ok', output);
  };
  builder.invoke(0, 'write', undefined, 1);
  builder.detach(0);
  builder.invoke(0, 'read', undefined, null);
  builder.detach(1);
  if (!overlaps) finish(0);
  builder.invoke(0, 'read', undefined, null);
  finish(2, null);
  finish(1, 1);
  if (overlaps) finish(0);
  const history = builder.build();
  for (const one of [history, parseHistory(writeJsonl(history)).history])
    expect(check(one, { model: 'register', consistency: 'sequential' }).verdict).toBe(verdict);
});

it('an operation that is ruled out fails at once, and the others keep their order', () => {
  const builder = new HistoryBuilder();
  for (const [process, status] of (['ok', 'info', 'ok', 'info'] as const).entries()) {
    builder.invoke(process, 'write', undefined, process);
    builder.complete(process, status);
  }
  builder.ruleOut(1);
  builder.invoke(4, 'read', undefined, null);
  const operations = builder.build().operations();
  expect(operations.map(({ status, invoke, complete }) => [status, invoke, complete])).toEqual([
    ['ok', 0, 1],
    ['fail', 2, 3],
    ['ok', 4, 5],
    ['info', 6, Infinity],
    ['info', 7, Infinity],
  ]);
});

describe('requests of etcd', () => {
  const put = (Key: string, Value: object, LeaseID = 0) => ({
    Type: 'put-operation',
    Put: { Key, Value, LeaseID },
  });
  const txn = (...steps: object[]) => ({ Type: 'txn', Txn: { OperationsOnSuccess: steps } });
  const SETUP = [txn(put('a', { Value: '1' }), put('b', { Value: '2' })), { Txn: {} }];
  const readLast = (request: object[]) =>
    read(
      toLines(
        [SETUP, request].map(([Input, Output], index) => ({
          ClientId: 0,
          Input,
          Call: 2 * index + 1,
          Output,
          Return: 2 * index + 2,
        })),
      ),
    )[1];
  const range = (Range: object, ...keys: string[]) => [
    { Type: 'range', Range },
    { Range: { KVs: keys.map((Key) => ({ Key, Value: { Value: '1' } })) } },
  ];
  const [FOUND, MISSING] = [
    ['r', 'a', '1'],
    ['r', 'b', null],
  ];

  it.each([
    [[txn({ Type: 'delete-operation', Delete: { Key: 'a' } }), {}], [['w', 'a', null]]],
    [[txn(put('a', { Hash: 7 })), {}], [['w', 'a', '#7']]],
    [
      [{ Type: 'txn', Txn: { OperationsOnFailure: [put('b', {})] } }, { Txn: { Failure: true } }],
      [['w', 'b', '']],
    ],
    [range({ Start: 'b' }), [MISSING]],
    [range({ Start: 'a', End: 'c' }, 'a'), [FOUND, MISSING]],
    [range({ Start: 'a', End: '\0' }, 'a'), [FOUND, MISSING]],
    [range({ Start: 'b', End: 'c' }), [MISSING]],
    [range({ Start: 'a', End: 'b' }, 'a'), [FOUND]],
    [range({ Start: 'a', End: 'c', Limit: 1 }, 'a'), [FOUND]],
    [range({ Start: 'a', End: 'c', Limit: 2 }, 'a'), [FOUND, MISSING]],
  ])('become transactions: %#', (request, output) => {
    expect(readLast(request)).toMatchObject({ status: 'ok', output });
  });

  it.each([{ Error: 'timeout' }, { Persisted: true }])('have no known outcome with %j', (reply) => {
    expect(readLast([txn(put('a', {})), reply])!.status).toBe('info');
  });

  it('are left out if they read an old revision, and rejected with a lease', () => {
    expect(readLast(range({ Start: 'a', Revision: 1 }))).toBeUndefined();
    expect(() => readLast([txn(put('a', {}, 5)), {}])).toThrow(HistoryError);
  });
});
