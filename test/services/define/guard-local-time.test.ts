import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { simulate } from '../../../src/services/define/simulate.ts';

const ZONES = ['Asia/Tokyo', 'America/St_Johns', 'UTC'];
const MADE_BEFORE = new Date(0);
const local = (date: Date): string => `${date.getDate()} ${date.getHours()}:${date.getMinutes()}`;

/**
 * Each case gets its own run, so that it is the first use of local time and must trigger the switch
 * to UTC.
 */
const CASES: readonly (readonly [name: string, ask: () => unknown, answer: unknown])[] = [
  ['the hour of a date', () => local(new Date(0)), '1 0:0'],
  ['the hour of a date made before the run', () => local(MADE_BEFORE), '1 0:0'],
  ['a date built from components', () => new Date(1970, 0, 2).getTime(), 86_400_000],
  ['a date string without a zone', () => new Date('1970-01-02T00:00').getTime(), 86_400_000],
  ['Date.parse', () => Date.parse('1970-01-02T00:00'), 86_400_000],
  [
    'a date from a captured constructor',
    () => new (MADE_BEFORE.constructor as typeof Date)(1970, 0).getTime(),
    0,
  ],
  ['setHours', () => new Date(0).setHours(1), 3_600_000],
  ['the offset', () => new Date(0).getTimezoneOffset(), 0],
  ['a date converted to a string', () => String(MADE_BEFORE).slice(16, 33), '00:00:00 GMT+0000'],
  ['toLocaleTimeString', () => MADE_BEFORE.toLocaleTimeString('en-GB'), '00:00:00'],
  ['Intl', () => new Intl.DateTimeFormat('en').resolvedOptions().timeZone, 'UTC'],
];

const before = process.env['TZ'];
describe.each(ZONES)('on a machine in %s', (zone) => {
  beforeEach(() => {
    process.env['TZ'] = zone;
  });
  afterEach(() => {
    if (before === undefined) delete process.env['TZ'];
    else process.env['TZ'] = before;
  });

  it.each(CASES)(
    '%s uses UTC during a run, and the local zone is restored afterward',
    (_name, evaluate, expected) => {
      const outside = [local(MADE_BEFORE), Intl.DateTimeFormat().resolvedOptions().timeZone];
      const methods = Object.getOwnPropertyDescriptors(Date.prototype);
      const seen: unknown[] = [];
      const onStart = (): void => {
        seen.push(evaluate(), evaluate());
      };
      simulate({ seed: '1', duration: '1us', nodes: { n: () => ({ onStart }) } });
      expect(seen).toEqual([expected, expected]);
      expect([local(MADE_BEFORE), Intl.DateTimeFormat().resolvedOptions().timeZone]).toEqual(
        outside,
      );
      expect(outside[1]).toBe(zone);
      expect(Object.getOwnPropertyDescriptors(Date.prototype)).toEqual(methods);
      expect(process.env['TZ']).toBe(zone);
    },
  );
});
