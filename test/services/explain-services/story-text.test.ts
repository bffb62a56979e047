import { describe, expect, it } from 'vitest';

import { containsValue, extractClues } from '../../../src/services/explain-services/clues.ts';
import { simplifySql } from '../../../src/report/text/request-text.ts';
import { listLogEntries } from '../../../src/services/explain-services/log-text.ts';
import type { IndexedRow } from '../../../src/services/explain-services/run-record.ts';
import type { FailureStory } from '../../../src/scenario/run/failure-story.ts';
import { excerpt } from '../../../src/report/text/excerpt.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { formatStory } from './format-story.ts';
import { measureWidest } from '../../../src/util/text/table.ts';

describe('extractClues', () => {
  it.each([
    ['order a-17 (actual: 0, expected: 1)', [['a-17', undefined]]],
    ['orderId: 17', [['17', 'order']]],
    [
      "name: 'Front row', stock: -1",
      [
        ['Front row', undefined],
        ['-1', 'stock'],
      ],
    ],
    ['{"invoice":20417}', [['20417', undefined]]],
    ['status 500', []],
  ])('reads %s', (text, expected) => {
    expect(extractClues(text).map(({ value, label }) => [value, label])).toEqual(expected);
  });
});

describe('containsValue', () => {
  it.each([
    ['job:0-3', '0-3', true],
    ['job 10-3', '0-3', false],
    ['job 0-31', '0-3', false],
    ['1 row', '1', false],
    ['id = $1', '1', false],
  ])('searches %s for %s', (text, value, expected) => {
    expect(containsValue(text, value)).toBe(expected);
  });
});

describe('simplifySql', () => {
  it.each([
    [
      'update "t" set "n" = $2 where "t"."id" = $1 [7, \'a, b\']',
      "update t set n = 'a, b' where id = 7",
    ],
    ['select * from `t` where id = ? [7]', 'select * from t where id = 7'],
    ['select \'$1 "x"\', $1 [7]', 'select \'$1 "x"\', 7'],
    ['select $1, $2 [7]', 'select 7, $2 [7]'],
    ['select array [1, 2]', 'select array [1, 2]'],
  ])('rewrites %s', (sql, expected) => {
    expect(simplifySql(sql)).toBe(expected);
  });
});

describe('listLogEntries', () => {
  const read = (...lines: string[]): unknown[] =>
    listLogEntries(lines.map((payload) => ({ event: 1, node: 0, payload }) as IndexedRow)).map(
      ({ text, isProblem }) => [text, isProblem],
    );

  it('folds a stack trace, but keeps its cause', () => {
    const lines = ['TypeError: failed', '    at f (a.js:1:1) {', '  [cause]: Error: reset', '}'];
    expect(read(...lines)).toEqual([['TypeError: failed (cause: Error: reset)', true]]);
  });

  it('reduces a JSON line to its message and own fields', () => {
    expect(read('{"level":30,"pid":1,"msg":"paid","id":7}')).toEqual([['paid id=7', false]]);
  });
});

describe('excerpt', () => {
  it('keeps the start and the value', () => {
    const text = excerpt(`EVAL ${'key '.repeat(30)}job:a-17 rest`, 30, ['a-17']);
    expect(text).toMatch(/^EVAL key.*job:a-17\.\.\.$/);
    expect(text.length).toBeLessThanOrEqual(30);
  });
});

describe('formatStory', () => {
  const hostile = `\u001b[2J\u202e${'宽 x'.repeat(80)}`;
  const participants = ['client1', 'client2', 'gateway', 'orders-api1', 'db', 'cache', 'worker'];
  const step = { timeUs: 0, event: 1, row: 0, text: hostile, down: ['db'] };
  const story: FailureStory = {
    property: 'p',
    headline: `first\n${hostile}`,
    error: [hostile],
    why: [hostile],
    values: [],
    participants,
    steps: [
      {
        ...step,
        kind: 'call',
        nodes: ['worker', 'db'],
        result: hostile,
        problem: 'lost',
        site: 'a:1',
      },
      { ...step, kind: 'log', nodes: ['worker'], repeats: { count: 3, untilUs: 9 } },
      { ...step, kind: 'fault', nodes: ['db'] },
    ],
    sources: [{ site: 'a:1', text: hostile }],
    evidence: [hostile],
  };

  it.each([60, 80, 100])('fits %i columns, names every node and escapes controls', (width) => {
    const lines = formatStory(story, { ...PLAIN, width });
    expect(measureWidest(lines)).toBeLessThanOrEqual(width);
    expect(lines.join('')).not.toMatch(/[\p{Cc}\u202e]/u);
    for (const name of participants) expect(lines.join('\n')).toContain(name);
  });

  it('draws with ASCII characters on request', () => {
    const plain = JSON.parse(JSON.stringify(story).replaceAll('宽', 'w')) as FailureStory;
    expect(formatStory(plain, { ...PLAIN, ascii: true }).join('')).toMatch(/^[ -~]+$/);
  });
});
