import { fc, test } from '@fast-check/vitest';
import { describe, expect, it } from 'vitest';

import { parseScore, formatFloat, strtod } from '../../src/redis/floats.ts';
import { parseInteger, integerReply } from '../../src/redis/integers.ts';
import { fromLua, luaNumber, toLua } from '../../src/redis/scripts/lua-numbers.ts';
import { byteLength, compareBytes, truncateToBytes } from '../../src/util/utf8.ts';

const text = fc.string({ unit: 'binary' });
const double = fc.double({ noNaN: true });

describe('byte helpers', () => {
  test.prop([text, text])('compare strings in UTF-8 order', (a, b) => {
    expect(Math.sign(compareBytes(a, b))).toBe(Buffer.compare(Buffer.from(a), Buffer.from(b)));
  });

  test.prop([text, fc.nat(20)])('count and truncate bytes as Buffer does', (input, maxBytes) => {
    const bytes = Buffer.from(input);
    expect(byteLength(input)).toBe(bytes.length);
    expect(truncateToBytes(input, maxBytes)).toBe(
      new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes.subarray(0, maxBytes)),
    );
  });
});

describe('integers', () => {
  test.prop([fc.bigInt({ min: -(2n ** 65n), max: 2n ** 65n })])(
    'are parsed up to 64 bits',
    (value) => {
      expect(parseInteger(String(value))).toBe(BigInt.asIntN(64, value) === value ? value : null);
    },
  );

  it.each(['', '-', '+1', '01', '-0', ' 1', '1 ', '1.0', '1e3', '0x1'])(
    'are not parsed from %j',
    (input) => {
      expect(parseInteger(input)).toBeNull();
    },
  );

  it('are returned as digits beyond the safe integer range', () => {
    expect(integerReply(2n ** 53n - 1n)).toBe(Number.MAX_SAFE_INTEGER);
    expect(integerReply(2n ** 53n)).toEqual({ integer: '9007199254740992' });
    expect(integerReply(-(2n ** 63n))).toEqual({ integer: '-9223372036854775808' });
  });
});

describe('scores', () => {
  test.prop([double])('round-trip through formatting and parsing', (score) => {
    expect(parseScore(formatFloat(score))).toBe(score);
  });

  it.each([
    ['0x10', 16],
    ['-0x1.8p1', -3],
    ['0x.8', 0.5],
    ['0x1p-1074', 5e-324],
    ['5.', 5],
    ['.5', 0.5],
    ['1e-310', 1e-310],
    ['0e-400', 0],
    ['+Infinity', Infinity],
  ])('%s parses as %d', (input, score) => {
    expect(parseScore(input)).toBe(score);
  });

  it.each(['1e400', '1e-400', '0x1p2000', '0x1p-1100', '0x', '0xg', '.', '1e', ' 1', '', 'nan'])(
    '%j is not a valid score',
    (input) => {
      expect(parseScore(input)).toBeNull();
    },
  );
});

describe('numbers in a script', () => {
  it('may have surrounding whitespace, and may overflow to infinity', () => {
    expect([' 7 ', '\t8\n', '0x10', '1e400', 'x', '', undefined].map(luaNumber)).toEqual([
      7,
      8,
      16,
      Infinity,
      null,
      null,
      null,
    ]);
    expect(strtod('nan')).toBeNaN();
  });

  it('are doubles in the script, and are truncated to 64-bit integers in the reply', () => {
    expect(toLua({ integer: '9007199254740993' })).toBe(9_007_199_254_740_992);
    expect(fromLua(toLua({ integer: '9007199254740993' }))).toEqual({
      integer: '9007199254740992',
    });
    expect(fromLua([1.9, -1.9, -0, 'a', null])).toEqual([1, -1, 0, 'a', null]);
    const least = { integer: '-9223372036854775808' };
    expect(fromLua([2 ** 63, Infinity, -Infinity, NaN])).toEqual([least, least, least, least]);
  });
});
