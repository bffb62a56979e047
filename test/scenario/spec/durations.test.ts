import { describe, expect, it } from 'vitest';
import { guessDuration } from '../../../src/protocols/kit/config/duration-hint.ts';
import { matchMessage } from '../../message.ts';
import { findProblems, scenarioText, unmark } from './marked-file.ts';

/** One sample of each kind of key that takes a duration. `@` is the placeholder. */
const PLACES = [
  'duration: @',
  'liveness: @',
  'idle: @',
  'network: { latency: @ }',
  'network: { latency: [1ms, @] }',
  'network: { latency: { exponential: { mean: @ } } }',
  'disk: { sync: @ }',
  'clocks: { n1: { offset: @ } }',
  'config: { attemptTimeout: @ }',
  'workload: { mix: { read: 1 }, think: [1ms, @] }',
  'nemesis: { gap: [@, 9s] }',
  'faults: [{ id: f, at: @, kind: kill, target: n1 }]',
  'faults: [{ id: f, until: @, kind: kill, target: n1 }]',
  'faults: [{ id: f, when: { mark: leader }, after: @, kind: kill, target: n1 }]',
  'faults: [{ id: f, kind: clock-step, target: n1, by: @ }]',
];

describe('a malformed duration', () => {
  it.each([
    ['"500"', '500ms'],
    ['1:30', '90s'],
    ['0x100', '256ms'],
    ['1e400', 'a number with'],
    ['.inf', 'a number with'],
    ['1.5.2s', ''],
    ['""', ''],
    ['soon', ''],
  ])('%s is rejected with its position under every key', (written, meant) => {
    for (const place of PLACES) {
      const { text, places } = unmark(scenarioText(place.replace('@', `@@${written}`)));
      const found = findProblems(text);
      expect([place, found.texts.length]).toEqual([place, 1]);
      expect(found.texts[0]).toContain(meant);
      // An error in `config` points at the key, so compare only the line.
      expect([place, found.places[0]!.split(':')[0]]).toEqual([place, places[0]!.split(':')[0]]);
    }
  });

  it('gets a suggestion if it is in a common notation', () => {
    const meant = [
      '0,5 s',
      '.5s',
      '7',
      '10 sec',
      '5µs',
      '90 MINUTES',
      '-1s',
      '1e3ms',
      'NaN',
      '1:75',
      '1h 2m 0.5s',
      'P1DT2H',
      'P1M',
      '01:30:00',
      '1,500ms',
      '5m 30',
      1e21,
      1e-7,
      Infinity,
      1.1,
    ];
    expect(meant.map(guessDuration)).toEqual([
      '0.5s',
      '0.5s',
      '7ms',
      '10s',
      '5us',
      '90m',
      null,
      null,
      null,
      null,
      '3720.5s',
      '26h',
      null,
      '5400s',
      null,
      null,
      null,
      null,
      null,
      '1.1ms',
    ]);
  });

  it("without a unit gets the unit of the file's other fault times", () => {
    const faults = (others: string): string =>
      `faults: [{ id: f1, kind: kill, target: n1, at: 1, ${others} }]`;
    const fixOf = (others: string): string =>
      findProblems(scenarioText(faults(others))).texts[0]!.split(' / ')[1]!;
    expect(fixOf('for: 2s')).toBe('write the unit: 1s');
    expect(fixOf('for: 20ms')).toBe('write the unit: 1ms');
  });

  it('that may be negative keeps its sign', () => {
    const fixes = ['-5', '-1hour', '"-2 sec"'].map(
      (by) =>
        findProblems(
          scenarioText(`faults: [{ id: f, at: 1s, kind: clock-step, target: n1, by: ${by} }]`),
        ).texts[0]!.split(' / ')[1],
    );
    expect(fixes).toEqual(['write the unit: -5ms', 'write -1h', 'write -2s']);
  });

  it('of zero length is reported at the `duration` key', () => {
    const { text, places } = unmark(scenarioText('duration: @@0s\nnemesis: default'));
    const found = findProblems(text);
    expect(found.places).toEqual(places);
    expect(found.texts).toEqual([matchMessage('duration:', '5s')]);
  });
});

it.each([
  ['duration: 4', '4s'],
  ['duration: 4000', '4000ms'],
  ['network: { latency: 4 }', '4ms'],
])('suggests a likely unit for %s', (line, meant) => {
  expect(findProblems(scenarioText(line)).texts[0]).toContain(`unit: ${meant}`);
});
