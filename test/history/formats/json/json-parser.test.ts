import { expect, it } from 'vitest';

import { JsonParser } from '../../../../src/history/formats/json/json-parser.ts';
import { MAX_DEPTH } from '../../../../src/history/limits.ts';
import { readOrLocate } from '../outcome.ts';

/** Parses a text that starts in line 3, column 11 of a file. */
const parse = (text: string) => readOrLocate(() => new JsonParser(text, undefined, 3, 11).parse());

it('agrees with JSON.parse after any change of one character', () => {
  const text = '{"a": [0,10,-2.5e+3,1E2, true,false,null],"\\u00e9\\"":{"":[]},"c":{},"d":90}';
  const parseNatively = (changed: string): unknown => {
    try {
      return JSON.parse(changed);
    } catch {
      return 'rejected';
    }
  };
  for (let at = 0; at < text.length; at++)
    for (const put of ['', ...Array.from('"\\,:[]{}0-.e \t\r\n\u001f')]) {
      const changed = text.slice(0, at) + put + text.slice(at + 1);
      // Unlike JSON.parse, the parser accepts a trailing comma.
      if (/,\s*[\]}]/.test(changed)) continue;
      const parsed = parse(changed);
      expect(typeof parsed === 'string' ? 'rejected' : parsed, changed).toEqual(
        parseNatively(changed),
      );
    }
});

it.each([
  ['[NaN,Infinity,-Infinity]', [NaN, Infinity, -Infinity]],
  ['{"a":[1,],} , ', { a: [1] }],
  ['[999999999,1000000000]', [999_999_999, 1e9]],
  ['[9007199254740991,9007199254740992]', [2 ** 53 - 1, 2n ** 53n]],
  ['-9007199254740993', -(2n ** 53n) - 1n],
  ['[0.30000000000000004,1.500000000000000000000]', [0.1 + 0.2, 1.5]],
  [
    '[0.00012345678901234567,1.2345678901234567e+100]',
    [1.2345678901234567e-4, 1.2345678901234567e100],
  ],
  ['0.123456789012345678', '0.123456789012345678'],
  ['1.23456789012345678e999', Infinity],
  ['[1 2]', 'error at 3:14'],
  ['{\n "a" 1}', 'error at 4:6'],
  ['[\n\n"\\q"]', 'error at 5:1'],
  ['{"a":1', 'error at 3:17'],
  ['1,,', 'error at 3:13'],
])('parses %j', (text, expected) => {
  expect(parse(text)).toEqual(expected);
});

it('keeps __proto__ as an ordinary field', () => {
  expect(Object.entries(parse('{"__proto__":{"a":1}}') as object)).toEqual([
    ['__proto__', { a: 1 }],
  ]);
});

it.each([
  ['{"time": 1.50}', '1.50'],
  ['{"Time":-2}', '-2'],
  ['{"time":"1"}', undefined],
  ['{"uptime":1,"times":2,"value":{"time":3}}', undefined],
])('keeps the digits of the top-level time in %s', (text, expected) => {
  const parser = new JsonParser(text, undefined, 1);
  parser.parse();
  expect(parser.timeText).toBe(expected);
});

it('limits the depth of brackets, but not their number', () => {
  const nest = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);
  expect(parse(nest(MAX_DEPTH))).toHaveLength(1);
  expect(parse(nest(MAX_DEPTH + 1))).toBe(`error at 3:${11 + MAX_DEPTH}`);
  expect(parse(`[${'[],'.repeat(MAX_DEPTH)}[]]`)).toHaveLength(MAX_DEPTH + 1);
});
