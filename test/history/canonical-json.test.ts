import { describe, expect, it } from 'vitest';

import { canonicalJson } from '../../src/history/canonical-json.ts';

describe('canonical JSON', () => {
  it.each([
    ['', 'plain', 'a "word"', 'back\\slash', 'line\nbreak', 'é', '\u007f', '\ud800', '分布式'],
    [[], [[]], [1, [2.5, 'x'], null], [true, false]],
    ['x'.repeat(33), `${'x'.repeat(33)}"`],
  ])('equals JSON.stringify for values without object keys', (...values) => {
    for (const value of values) expect(canonicalJson(value)).toBe(JSON.stringify(value));
  });

  it('sorts keys and writes undefined as null', () => {
    expect(canonicalJson({ b: 1, 'a"': { z: undefined, y: 2n } })).toBe(
      '{"a\\"":{"y":2,"z":null},"b":1}',
    );
    expect(canonicalJson({ a: 1, b: [undefined, NaN] })).toBe('{"a":1,"b":[null,"NaN"]}');
  });
});
