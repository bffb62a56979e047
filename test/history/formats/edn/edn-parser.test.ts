import { expect, it } from 'vitest';

import { EdnNeedsMore, EdnParser } from '../../../../src/history/formats/edn/edn-parser.ts';
import { MAX_DEPTH } from '../../../../src/history/limits.ts';
import { listCuts, readOrLocate } from '../outcome.ts';

/** Parses the first form, and tries again after each chunk while the form is incomplete. */
const parse = (chunks: readonly string[]) =>
  readOrLocate(() => {
    const parser = new EdnParser(undefined);
    for (const chunk of chunks) {
      parser.push(chunk, false);
      try {
        return parser.form();
      } catch (error) {
        if (!(error instanceof EdnNeedsMore)) throw error;
      }
    }
    parser.push('', true);
    return parser.form();
  });

it.each([
  ['[nil true false nile]', [null, true, false, 'nile']],
  ['(1 23,-45 +67 1234567890 12N)', [1, 23, -45, 67, 1_234_567_890, 12]],
  ['[1.25 10. 1e10 25E-2 1.5M]', [1.25, 10, 1e10, 0.25, 1.5]],
  ['[+9007199254740993N -10/30]', [9_007_199_254_740_993n, '-10/30']],
  ['[##Inf ##-Inf ##NaN]', [Infinity, -Infinity, NaN]],
  ['[:a :a/b é <=> /]', ['a', 'a/b', 'é', '<=>', '/']],
  ['[\\a \\( \\newline \\space \\u00e9 \\o101]', ['a', '(', '\n', ' ', 'é', 'A']],
  ['"a\\"\\\\\\n\\u00e9\\101;"', 'a"\\\néA;'],
  ['[a"b"c[d]]', ['a', 'b', 'c', ['d']]],
  ['#{10 9 -1}', [-1, 9, 10]],
  ['#{:b [1] :c 2 :a}', ['a', 'b', 'c', 2, [1]]],
  ['{:a 1, 2 3, [4] {}}', { a: 1, 2: 3, '[4]': {} }],
  ['#:op{:f 1 :x/y 2}', { 'op/f': 1, 'x/y': 2 }],
  ['#my.Op{:f #inst "2024"}', { f: '2024' }],
  ['[1 #_2 3 #_[4 5]]', [1, 3]],
  ['; a\n// b\n# c\n#! d\n#\n\t\r[1;]\n2]', [1, 2]],
  ['[1 22 333\n 4 5x]', 'error at 2:4'],
  ['[1 2 3/4x]', 'error at 1:6'],
  ['[:]', 'error at 1:2'],
  ['##valueOf', 'error at 1:10'],
  ['[@1]', 'error at 1:2'],
  ['[1 2)', 'error at 1:5'],
  ['{:a 1 :b}', 'error at 1:10'],
  ['["a\nb" 1', 'error at 2:5'],
  ['; only a comment', 'error at 1:17'],
  ['\\', 'error at 1:2'],
  ['\\u00e9x', 'error at 1:8'],
  ['\\o400', 'error at 1:6'],
])('parses %j in the same way wherever the chunks are cut', (text, expected) => {
  for (const chunks of listCuts(text)) expect(parse(chunks), chunks[0]).toEqual(expected);
});

it('limits the depth of forms, but not their number', () => {
  const nest = (depth: number) => `${'['.repeat(depth - 1)}1${']'.repeat(depth - 1)}`;
  expect(parse([nest(MAX_DEPTH)])).toHaveLength(1);
  expect(parse([nest(MAX_DEPTH + 1)])).toBe(`error at 1:${MAX_DEPTH + 1}`);
  expect(parse([`[${'[]'.repeat(MAX_DEPTH + 1)}]`])).toHaveLength(MAX_DEPTH + 1);
});
