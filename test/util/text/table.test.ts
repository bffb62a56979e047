import { expect, test } from 'vitest';

import { clip, PLAIN, wrapAfterLabel } from '../../../src/report/text/format.ts';
import { formatTable, measureWidth, truncateToWidth } from '../../../src/util/text/table.ts';

test.each([
  ['', 0],
  ['raft', 4],
  ['订单', 4],
  ['ｒｅ', 4],
  ['ｶﾅ', 2],
  ['e\u0301', 1],
  ['\u0301', 0],
  ['a\u200bb', 2],
  ['✓ ✗ …', 5],
  ['🔒', 2],
  ['👍🏽', 2],
  ['👩‍💻', 2],
  ['❤\ufe0f', 2],
  ['𠮷', 2],
])('%j takes %i columns', (text, width) => {
  expect(measureWidth(text)).toBe(width);
});

test('a table aligns its columns when cells have wide characters', () => {
  const rows = [
    ['name', 'runs', 'note'],
    ['订单服务', '7', ''],
    ['cafe\u0301', '120', 'x'],
  ];
  expect(formatTable(rows, { indent: 1 })).toEqual([
    ' name      runs  note',
    ' 订单服务  7',
    ' cafe\u0301      120   x',
  ]);
  expect(formatTable(rows, { gap: 1, minWidths: [9], alignRightFrom: 1 })).toEqual([
    'name      runs note',
    '订单服务     7',
    'cafe\u0301       120    x',
  ]);
});

test('formats a table with more rows than the argument limit of a call', () => {
  expect(formatTable(Array.from({ length: 200_000 }, () => ['a', 'b']))).toHaveLength(200_000);
});

test('truncating never splits a character', () => {
  expect(truncateToWidth('a订单', 2)).toBe('a');
  expect(truncateToWidth('🔒🔒', 3)).toBe('🔒');
  expect(truncateToWidth('e\u0301x', 1)).toBe('e\u0301');
  expect(clip('订单服务', 6, PLAIN)).toBe('订单…');
});

test('wrapped text starts below the end of a wide label', () => {
  expect(wrapAfterLabel('订单 ', 'one two', 10)).toEqual(['订单 one', '     two']);
});
