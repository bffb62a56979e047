import { expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { CheckError } from '../../../src/checker/check-error.ts';
import type { CheckOptions } from '../../../src/checker/check-options.ts';
import { parseIntervals } from '../intervals.ts';

/** Returns the kind of the anomaly, any other verdict, or `rejected`. */
function judge(script: string, options: CheckOptions): string {
  try {
    const { verdict, anomaly } = check(parseIntervals(script), { independent: false, ...options });
    return anomaly?.kind ?? verdict;
  } catch (error) {
    if (error instanceof CheckError) return 'rejected';
    throw error;
  }
}

const rows = (...list: readonly (readonly [val: unknown, sts?: unknown])[]): string =>
  `read =${JSON.stringify(list.map(([val, sts]) => ({ val, sts })))}`;
const date = (second: number): string => `2024-05-01T12:00:0${second}Z`;

it.each([
  ['monotonic-rows', `add =1; add =2; ${rows([1], [2])}`, 'holds'],
  ['monotonic-rows', `add =1; add =2; ${rows([2], [1])}`, 'out of order'],
  ['monotonic-rows', `add; add; ${rows([2, 5], [1, 5])}`, 'holds'],
  ['monotonic-rows', `add; add; ${rows([2, date(2)], [1, date(1)])}`, 'holds'],
  ['monotonic-rows', `add; add; ${rows([1, date(2)], [2, date(1)])}`, 'out of order'],
  ['monotonic-rows', 'add =1; read =null', 'lost'],
  ['monotonic-rows', `add ="one"; ${rows([1])}`, 'rejected'],
  ['monotonic-rows', rows([1, 'soon']), 'rejected'],
  ['monotonic-rows', rows([1, 1], [2]), 'rejected'],
  ['monotonic-rows', rows(['one', 1]), 'rejected'],
  ['monotonic-rows', 'read =[{"val":1},2]', 'rejected'],
  ['causal-register', 'c1 write 1; c1 read; c1 read =1', 'holds'],
  ['causal-register', 'c1 write 1; c1 read', 'inconclusive'],
  ['causal-register', 'c1 write 1; c1 read =null', 'went back'],
  ['causal-register', 'c1 write 1; c2 write 1; c3 read =1', 'inconclusive'],
  ['causal-register', 'c1 write 0; c1 read =0', 'holds'],
  ['total-queue', 'enqueue 1; enqueue 2; dequeue @20-; drain =[]', 'lost'],
  [
    'total-queue',
    'enqueue 1; enqueue 2; enqueue 3; dequeue @30-; dequeue @31-; drain =[3]',
    'holds',
  ],
  ['total-queue', 'enqueue 1; drain =1', 'rejected'],
  ['kafka', 'send [["send",0,1]] =[["send",0,["first",1]]]', 'rejected'],
  ['kafka', 'poll [["poll"]] =[["poll",[1]]]', 'rejected'],
  ['kafka', 'poll [["poll"]] =[["poll",{"0":1}]]', 'rejected'],
  ['kafka', 'poll [["poll"]] =[["poll",{"0":[[0.5,1]]}]]', 'rejected'],
  ['kafka', 'poll [["peek"]]', 'rejected'],
  ['set', 'add 1; get =3', 'rejected'],
  ['set', 'add 1; contains 1 =1', 'rejected'],
  ['queue', 'enqueue', 'rejected'],
  ['counter', 'add "one"', 'rejected'],
  ['counter', 'add 1; get ="one"', 'rejected'],
])('%s: the outcome of %s is "%s"', (model, script, expected) => {
  expect(judge(script, { model })).toBe(expected);
});

it.each([
  ['causal-register', 'c1 write 1; c1 read =null; c1 read =1', { nilRead: 'unknown' }, 'holds'],
  ['causal-register', 'c1 write 0; c1 read =0', { initial: 0 }, 'inconclusive'],
  ['total-queue', 'drain =[1]', { initial: [1, 1] }, 'lost'],
] as const)('%s: the outcome of %s with %j is "%s"', (model, script, options, expected) => {
  expect(judge(script, { model, ...options })).toBe(expected);
});

it('rejects operations that match no model', () => {
  expect(judge('frobnicate 1', {})).toBe('rejected');
});
