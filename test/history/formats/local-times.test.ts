import { expect, it } from 'vitest';

import { check } from '../../../src/checker/index.ts';
import { parseHistory } from '../../../src/history/index.ts';

type Options = Parameters<typeof parseHistory>[1];

/** A write, and a read that misses it. That is a violation only if the write came first. */
const toCsv = (write: string, read: string): string =>
  `client;op;value;start;end\na;write;1;${write};${write}\nb;read;;${read};${read}`;

const toEvents = (write: string, read: string): string =>
  [
    { process: 1, type: 'invoke', f: 'read', time: read },
    { process: 1, type: 'ok', f: 'read', value: null, time: read },
    { process: 0, type: 'invoke', f: 'write', value: 1, time: write },
    { process: 0, type: 'ok', f: 'write', time: write },
  ]
    .map((event) => JSON.stringify(event))
    .join('\n');

const run = (text: string, options?: Options): string =>
  check(parseHistory(text, options).history).verdict;

it.each([
  ['30.04.2027 23:59:59', '01.05.2027 00:00:00'],
  ['12.04.27, 9:00', '01.05.27'],
  ['30/04/2027 23:59:59', '01/05/2027 00:00:00'],
  ['4/30/2027, 11:59:59\u202fPM', '5/1/2027, 12:00:00\u202fAM'],
  ['01/05/2027 10:00', '02/05/2027 09:00'],
  ['01-05-2027 10:00:00,000000001', '01-05-2027 10:00:00,000000002'],
  ['2027/04/30 23:59:59.5', '2027-05-01T00:00:00Z'],
  ['30 Apr 2027 23:59:59', '1 May 2027 00:00:00'],
  ['April 30, 2027 11:59 am', 'April 30, 2027 12:01 pm'],
  ['01/May/2027:01:00:00 +0200', '30/Apr/2027:23:30:00 +0000'],
  ['9:59:59.999', '10:00:00'],
  ['23:59:58', '00:00:01'],
])('%s is before %s', (early, late) => {
  expect([run(toCsv(early, late)), run(toCsv(late, early))]).toEqual(['violated', 'holds']);
});

it('orders events by such times', () => {
  const text = toEvents('30.04.2027 23:59:59', '01.05.2027 00:00:00');
  expect(run(text)).toBe('inconclusive');
  expect([run(text, { order: 'time' }), run(text, { order: 'line' })]).toEqual([
    'violated',
    'holds',
  ]);
});

it('asks if the order of the events depends on that of day and month', () => {
  const text = toCsv('04/05/2027 10:00', '05/04/2027 10:00');
  expect(() => run(text)).toThrow('--date-order day-first');
  expect(run(text, { dateOrder: 'day-first' })).toBe('holds');
  expect(run(text, { dateOrder: 'month-first' })).toBe('violated');
});

it.each([
  ['30.04.2027 10:00', '31.04.2027 10:00'],
  ['30/04/2027 10:00', '04/30/2027 10:00'],
  ['30.04.2027 10:00', '10:01'],
  ['10:00', '10:61'],
  ['20:00', '06:00'],
])('after %s, %s is an error', (first, second) => {
  expect(() => run(toCsv(first, second))).toThrow(expect.objectContaining({ line: 3 }));
});

it('rejects an operation that ends before it starts', () => {
  expect(() => run('client,op,value,start,end\na,write,1,10:00:02,10:00:01')).toThrow(
    expect.objectContaining({ line: 2 }),
  );
});
