import { expect, it } from 'vitest';

import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import { FieldReader } from '../../../src/history/fields/field-reader.ts';
import { CsvRows, startsWithCsvHeader } from '../../../src/history/formats/csv/csv-rows.ts';
import { parseHistory } from '../../../src/history/formats/read-history.ts';
import { listCuts, readOrLocate } from './outcome.ts';

/** Returns the line and the value of each row. */
const split = (chunks: readonly string[]) =>
  readOrLocate(() => {
    const found: unknown[] = [];
    const rows = new CsvRows(
      undefined,
      new FieldReader(new HistoryBuilder(), {}),
      (fields, { line }) => found.push([line, fields['value']]),
    );
    for (const chunk of chunks) rows.push(chunk);
    rows.end();
    return found;
  });

it.each([
  ['title\n\n\ufeffop;value;start\nw;1,5;0', [[4, '1,5']]],
  [
    'op\tvalue\tstart\nw\t\t0\n\t\t\nw\t "a\tb" \t0',
    [
      [2, null],
      [4, 'a\tb'],
    ],
  ],
  [
    'op,value,start\nw,\t"a\nb"\t,0\r\r\nw, c ,0,,\rw',
    [
      [2, 'a\nb'],
      [4, 'c'],
      [5, null],
    ],
  ],
  [
    'op,value,start\nw,TRUE,0\nw,nullable,0\nw,untrue,0',
    [
      [2, true],
      [3, 'nullable'],
      [4, 'untrue'],
    ],
  ],
  [
    'op,value,start\nw,"[1,2]",0\nw,-1,0\nw,1st,0',
    [
      [2, [1, 2]],
      [3, -1],
      [4, '1st'],
    ],
  ],
  ['op,note,note,value,start\nw,a,b,1,0', [[2, 1]]],
  ['op,value,start\nw,1,0\nw,1,0,,2', 'error at 3:?'],
  ['op,value,start\n\nw,"a"b,0', 'error at 3:?'],
  ['op,value,start\nw,1,"0', 'error at 2:?'],
])('splits %j in the same way wherever the chunks are cut', (text, expected) => {
  for (const chunks of listCuts(text)) expect(split(chunks), chunks[0]).toEqual(expected);
});

it.each([
  ['\n\n\n\nop,value,start', true],
  ['\n\n\n\n\nop,value,start', false],
  ['op,start', false],
  ['op,value,end', false],
])('decides whether %j starts with a header', (text, expected) => {
  expect(startsWithCsvHeader(text, new FieldReader(new HistoryBuilder(), {}))).toBe(expected);
});

it.each([
  ['status', '299', 'ok'],
  ['status', '400', 'fail'],
  ['status', '404', 'fail'],
  ['status', '499', 'info'],
  ['status', '200.0', 'ok'],
  ['status', '2000', 'error at 2:1'],
  ['status', '1200', 'error at 2:1'],
  ['status', '200 1', 'error at 2:1'],
  ['status', '[200]', 'error at 2:1'],
  ['status', '', 'ok'],
  ['type', ':fail', 'fail'],
  ['ok', 'T', 'ok'],
  ['ok', 'n', 'fail'],
  ['ok', 'timeout', 'info'],
  ['ok', '10', 'error at 2:1'],
  ['error', '0', 'ok'],
  ['error', '7', 'info'],
  ['error', 'not ok', 'info'],
  ['result', 'OK', 'ok'],
])('a write with the %s %j has the outcome "%s"', (column, cell, expected) => {
  const text = `op,value,start,end,${column}\nwrite,1,0,1,${cell}`;
  expect(readOrLocate(() => parseHistory(text).history.operation(0).status)).toBe(expected);
});

it('a file that is declared as CSV, and lacks a start column, is not reported as JSON', () => {
  const text = 'timestamp,client,op,duration_ms\n1,c0,GET,15\n';
  expect(() => parseHistory(text, { format: 'porcupine-json' })).toThrow('--field began=start');
});

it('names the line of a quote that is never closed, without scanning the rest for each chunk', () => {
  const rest = Array<string>(70_000).fill('w,1,0\n'.repeat(170));
  expect(split(['op,value,start\nw,1,0\nw,"2,0\n', ...rest])).toEqual(
    split(['op,value,start\nw,1,0\nw,"2,0\n']),
  );
});
