import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import { HistoryError, parseHistory, readHistory, writeJsonl } from '../../../src/history/index.ts';

/** Converts `client op value start end [key]`, with `-` for a missing field, to JSON Lines. */
const toRows = (...rows: string[]): string =>
  rows
    .map((row) => {
      const [client, op, value, start, end, key] = row
        .split(' ')
        .map((cell) => (cell === '-' ? undefined : cell));
      return JSON.stringify({
        client,
        op,
        key,
        value: value && (JSON.parse(value) as unknown),
        start,
        end,
      });
    })
    .join('\n');

const verdictOf = (text: string, model?: string): string =>
  check(parseHistory(text).history, model === undefined ? {} : { model }).verdict;

describe('a client with overlapping operations', () => {
  it('keeps the order of its other operations', () => {
    const text = toRows(
      '1 write 1 10 20 x',
      '1 read null 30 40 x',
      '1 read null 90 92 y',
      '1 read null 91 93 z',
    );
    const { verdicts } = checkAll(parseHistory(text).history, {
      only: ['sequential', 'weak-causal', 'read-your-writes'],
    });
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(['violated', 'violated', 'violated']);
  });

  const send = (offset: number, times: string): string =>
    `1 send [["send","k",[${offset},${offset}]]] ${times}`;
  const poll = (offset: number, times: string): string =>
    `2 poll [["poll",{"k":[[${offset},${offset}]]}]] ${times}`;
  it.each([
    ['causal-register', 'holds', ['1 write 1 1 5', '1 read 0 2 3', '1 read 1 6 7']],
    ['causal-register', 'violated', ['1 write 1 1 5', '1 read 0 2 3', '1 read 0 6 7']],
    ['kafka', 'holds', [send(1, '1 4'), send(0, '2 3'), poll(0, '7 8')]],
    ['kafka', 'violated', [send(2, '1 4'), send(0, '2 3'), send(1, '5 6'), poll(0, '7 8')]],
    ['kafka', 'inconclusive', [send(0, '1 2'), send(1, '3 4'), poll(1, '5 8'), poll(0, '6 7')]],
    ['eventual-counter', 'violated', ['1 add 1 1 2', '2 read 0 3 6', '2 read 1 4 5']],
    ['lock', 'holds', ['1 acquire - 1 2', '1 acquire - 3 6', '1 release - 4 5']],
  ])('in %s: %s', (model, verdict, rows) => {
    expect(verdictOf(toRows(...rows), model)).toBe(verdict);
  });
});

it.each([
  ['an append of one step', 'holds', ['1 txn [["append","x",1]] 1 2', '2 txn [["r","x",[1]]] 3 4']],
  [
    'a stale transaction of one step',
    'holds',
    ['1 txn [["w","x",1]] 1 2', '2 txn [["r","x",null]] 3 4'],
  ],
  [
    'named transactions',
    'holds',
    ['1 write [["w","x",1]] 1 2', '2 read [["r","x",1]] 3 4', '2 read - 5 -'],
  ],
  [
    'a cas of [key from to]',
    'holds',
    ['1 write ["a",1] 1 2', '1 cas ["a",1,2] 3 4', '1 read ["a",2] 5 6'],
  ],
  [
    'a lost cas of [key from to]',
    'violated',
    ['1 write ["a",1] 1 2', '1 cas ["a",1,2] 3 4', '1 read ["a",1] 5 6'],
  ],
  [
    'a fencing token that decreases',
    'violated',
    ['1 acquire 2 1 2', '1 release - 3 4', '2 acquire 1 5 6'],
  ],
])('the value of a row is interpreted for %s', (_, verdict, rows) => {
  expect(verdictOf(toRows(...rows))).toBe(verdict);
});

describe('missing input', () => {
  const good = ['1 write 1 1 2', '1 read 1 3 4'];
  it.each([
    ['a client', 'sequential', toRows('n/a write 1 1 2', '1 read null 3 4')],
    ['a result', 'linearizable', toRows(...good, '1 read - 5 6')],
    [
      'the end of a read',
      'linearizable',
      toRows(...good, '1 read 7 5 -').replaceAll('}', ',"status":"ok"}'),
    ],
    ['invocations', 'linearizable', '0 :ok :write 1\n0 :ok :write 2\n1 :ok :read 1'],
    ['the meaning of nil', 'sequential', '0 :ok :write 1\n0 :ok :read 1\n0 :ok :read nil'],
    ['a log line', 'sequential', '0 :ok :write 1\n0 :ok :read 1\nworker: 0 :ok :read 7'],
  ] as const)('such as %s leaves %s open, also after a round trip', (_, level, text) => {
    const { history } = parseHistory(text);
    const { dialect } = history;
    for (const read of [history, parseHistory(writeJsonl(history), { dialect }).history])
      expect(checkAll(read, { only: [level] }).verdicts[0]!.verdict).toBe('inconclusive');
  });

  it('leaves a workload open that needs clients', () => {
    expect(verdictOf(toRows('- write 1 1 2', '- read 0 3 4'), 'causal-register')).toBe(
      'inconclusive',
    );
  });

  const toEvents = (...events: [f: string, invoke: object, ok: object][]): string =>
    events
      .flatMap(([f, invoke, ok]) => [
        { type: 'invoke', f, ...invoke },
        { type: 'ok', f, ...ok },
      ])
      .map((event) => JSON.stringify({ process: 1, ...event }))
      .join('\n');

  it('is taken from the completion', () => {
    const [one, none] = [
      { key: 'x', value: 1 },
      { key: 'x', value: null },
    ];
    expect(verdictOf(toEvents(['read', {}, none], ['write', {}, one], ['read', {}, none]))).toBe(
      'violated',
    );
  });

  it('is an error in the result of a transaction', () => {
    const value = [
      ['w', 'x', 1],
      ['r', 'y', null],
    ];
    expect(() => parseHistory(toEvents(['txn', { value }, { value: value.slice(1) }]))).toThrow(
      HistoryError,
    );
  });

  it('includes results that may have been read as arguments', () => {
    const { history } = parseHistory(toRows('1 deposit 5 1 2', '1 balance 7 3 4'));
    expect(history.columns.gaps).toMatchObject([{ missing: 'operations' }]);
  });

  it('is never a second history in the file', () => {
    expect(() => parseHistory(`{"history":[${toRows(...good)}]}\n`.repeat(2))).toThrow(
      HistoryError,
    );
  });
});

it("etcd's range reads show which keys were absent", () => {
  const puts = ['a', 'b', 'z'].map((Key) => ({
    Type: 'put-operation',
    Put: { Key, Value: { Value: '1' } },
  }));
  const write = (Limit: number): string =>
    JSON.stringify([
      {
        ClientId: 1,
        Call: 1,
        Return: 2,
        Input: { Type: 'txn', Txn: { OperationsOnSuccess: puts } },
      },
      {
        ClientId: 2,
        Call: 3,
        Return: 4,
        Input: { Type: 'range', Range: { Start: 'a', End: 'c', Limit } },
        Output: { Range: { KVs: [puts[0]!.Put] } },
      },
    ]);
  expect([0, 1].map((limit) => verdictOf(write(limit)))).toEqual(['violated', 'holds']);
});

it.runIf(existsSync('/proc/self/fd'))('a malformed file is closed', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'));
  const file = join(folder, 'bad.jsonl');
  writeFileSync(file, '{"process":}\n'.repeat(10_000));
  const before = readdirSync('/proc/self/fd').length;
  for (let round = 0; round < 20; round++)
    await expect(readHistory(file)).rejects.toThrow(HistoryError);
  rmSync(folder, { recursive: true });
  expect(readdirSync('/proc/self/fd').length).toBeLessThan(before + 10);
});
