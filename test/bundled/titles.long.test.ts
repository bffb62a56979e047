import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';

import { omit } from '../../src/util/objects.ts';
import { BUNDLED, readScenarioText } from './bundled.ts';

/** Numbers that are part of a name or a citation. */
const NAMES =
  /\b(?:figure|section|step|stage|level|outcome|rule|issue|case) \d+|§[\d.]+|\b[23]PC\b/gi;
const FACTORS: Record<string, number> = { us: 1, ms: 1e3, s: 1e6, min: 6e7, m: 6e7, h: 3.6e9 };
const NUMBER = /(?<![\w.#-])(\d[\d,]*(?:\.\d+)?)(?: ?(us|ms|s|min|m|h))?\b/g;

/** Returns the numbers in a text, with durations in microseconds. */
const listNumbers = (text: string): number[] =>
  [...text.matchAll(NUMBER)].map(
    ([, digits, unit]) =>
      Math.round(Number(digits!.replaceAll(',', '')) * (FACTORS[unit!] ?? 1) * 1e3) / 1e3,
  );

/** Returns the numbers in a value, and the lengths of its lists. */
function collectNumbers(value: unknown): number[] {
  if (typeof value !== 'object' || value === null) return listNumbers(String(value));
  const length = Array.isArray(value) ? [value.length] : [];
  return [...length, ...Object.values(value).flatMap(collectNumbers)];
}

/** Returns true if a metric has two bounds that enclose `number`, at most a factor of 2 apart. */
function isEnclosed(
  number: number,
  metrics: Record<string, { atLeast?: unknown; atMost?: unknown }>,
): boolean {
  return Object.values(metrics).some(({ atLeast, atMost }) => {
    const [low = NaN, high = NaN] = [atLeast, atMost].map((bound) => collectNumbers(bound)[0]);
    return low <= number && number <= high && high <= 2 * low;
  });
}

describe.each(BUNDLED)('%s', (name) => {
  const { title, ...document } = parse(readScenarioText(name));
  const rest = omit(document, 'name', 'claim', 'source', 'baseline', 'tags');

  it('sets or asserts each number in its title', () => {
    const stated = collectNumbers(rest);
    const unproven = listNumbers(title.replace(NAMES, '')).filter(
      (number) => !stated.includes(number) && !isEnclosed(number, rest.require?.metrics ?? {}),
    );
    expect(unproven, title).toEqual([]);
  });

  it('expects something specific, unless its faults are random', () => {
    const isRandom = rest.faults !== undefined && !Array.isArray(rest.faults);
    const { metrics = {}, ...others } = rest.require ?? {};
    const expectations = [
      ...Object.values<object>(metrics).flatMap(Object.keys),
      ...Object.keys(others),
      ...Object.values(rest.properties ?? {}).filter((verdict) => verdict === 'violated'),
    ];
    expect(isRandom || expectations.length > 0).toBe(true);
  });
});
