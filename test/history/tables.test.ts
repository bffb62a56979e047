import { describe, expect, it } from 'vitest';

import { ByteStrings } from '../../src/history/formats/json/byte-strings.ts';
import { KeyTable } from '../../src/history/key-table.ts';
import { ValueTable } from '../../src/history/value-table.ts';

describe('a cache of byte strings', () => {
  it('computes each code once, also after it has grown and for strings with the same hash', () => {
    const numbered = Array.from({ length: 1100 }, (_, index) => `é${index}`.padEnd(20, '.'));
    const texts = ['', 'declinate', 'macallums', 'costarring', 'liquid', ...numbered];
    const computed: string[] = [];
    const cache = new ByteStrings((text) => computed.push(text) - 1);
    for (const padding of ['"', '["']) {
      const codes = texts.map((text) => {
        const bytes = Buffer.from(`${padding}${text}${padding}`);
        return cache.code(bytes, padding.length, bytes.length - padding.length);
      });
      expect(codes).toEqual([...texts.keys()]);
    }
    expect(computed).toEqual(texts);
  });
});

describe('a key table', () => {
  it('numbers small, negative and large codes in order of first appearance', () => {
    const dense = Array.from({ length: 200 }, (_, index) => 17 + 30 * index);
    const codes = [5000, 0, -2, 16, 2 ** 30, 1024, ...dense, 5001];
    const table = new KeyTable();
    for (let round = 0; round < 2; round++)
      expect(codes.map((code) => table.index(code))).toEqual([...codes.keys()]);
    expect(table.codes).toEqual(codes);
  });
});

describe('a value table', () => {
  it('stores only the integers that do not fit in 31 bits', () => {
    const values = new ValueTable();
    const { size } = values;
    const numbers = [-(2 ** 30), 2 ** 30 - 1, -(2 ** 30) - 1, 2 ** 30];
    const codes = numbers.map((number) => values.intern(number));
    expect(codes.map((code) => values.decode(code))).toEqual(numbers);
    expect(numbers.map((number) => values.intern(BigInt(number)))).toEqual(codes);
    expect(values.size).toBe(size + 2);
  });

  it('gives equal objects different codes only if codes are never compared', () => {
    const values = new ValueTable(false);
    const codes = [{ a: 1 }, { a: 1 }, true, true].map((value) => values.intern(value));
    expect(codes.map((code) => codes.indexOf(code))).toEqual([0, 1, 2, 2]);
    expect(values.decode(codes[1]!)).toEqual({ a: 1 });
  });
});
