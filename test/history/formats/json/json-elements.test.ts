import { expect, it } from 'vitest';

import { JsonElements } from '../../../../src/history/formats/json/json-elements.ts';
import { MAX_DEPTH } from '../../../../src/history/limits.ts';
import { listCuts, readOrLocate } from '../outcome.ts';

const split = (chunks: readonly string[]) =>
  readOrLocate(() => {
    const found: string[] = [];
    const elements = new JsonElements(undefined, ({ text, line, column }) => {
      found.push(`${line}:${column} ${text}`);
    });
    for (const chunk of chunks) elements.push(chunk);
    elements.end();
    return found;
  });

it.each([
  ['[]', []],
  ['[{"a":1}, {"b":[2]}]', ['1:2 {"a":1}', '1:11 {"b":[2]}']],
  ['[\r\n\t{},\n  {\n},\n]\n', ['2:2 {}', '3:3 {\n}']],
  ['{"a":"}\\"]"} {"b":"\\\\"}', ['1:1 {"a":"}\\"]"}', '1:14 {"b":"\\\\"}']],
  ['```json\n# {\n// [\n; x\n{}\n```', ['5:1 {}']],
  ['[[1],{}]', ['1:2 [1]', '1:6 {}']],
  ['{} [1]', ['1:1 {}', '1:4 [1]']],
  ['{"history":[{}]}', ['1:13 {}']],
  ['{"seed":[1],"Events" : [{}],"ops":[{"a":1}]}', ['1:25 {}']],
  ['{"operations":\n[{"ops":[{}]}]}', ['2:2 {"ops":[{}]}']],
  ['{"ops":{}}', ['1:1 {"ops":{}}']],
  ['{"ops":1,"a":[{}]}', ['1:1 {"ops":1,"a":[{}]}']],
  ['{"a":{"ops":[{}]}}', ['1:1 {"a":{"ops":[{}]}}']],
  ['{}\n{"ops":[{}]}', ['1:1 {}', '2:1 {"ops":[{}]}']],
  ['[{}', 'error at 1:4'],
  ['{}\n {"a":', 'error at 2:2'],
  ['{"ops":[{}]', 'error at 1:12'],
  ['[{}]\n[{}]', 'error at 2:1'],
  ['[{}] {}', 'error at 1:6'],
  ['{"ops":[]}\n {"ops":[]}', 'error at 2:2'],
  ['[{},\n  7]', 'error at 2:3'],
  ['{}]', 'error at 1:3'],
])('splits %j in the same way wherever the chunks are cut', (text, expected) => {
  for (const chunks of listCuts(text)) expect(split(chunks), chunks[0]).toEqual(expected);
});

it('accepts brackets up to the maximum depth', () => {
  const nest = (depth: number) => `{"a":${'['.repeat(depth - 1)}${']'.repeat(depth - 1)}}`;
  expect(split([nest(MAX_DEPTH)])).toHaveLength(1);
  expect(split([nest(MAX_DEPTH + 1)])).toBe(`error at 1:${5 + MAX_DEPTH}`);
});
