import { describe, expect, it } from 'vitest';
import { matchMessage } from '../../message.ts';
import { BAD_FAULTS } from './bad-faults.ts';
import { BAD_SCENARIOS } from './bad-scenarios.ts';
import { problemsOf, scenarioText, unmark } from './marked-file.ts';

describe('a scenario file with mistakes is refused, each at its line and column with what to do', () => {
  it.each([...BAD_SCENARIOS, ...BAD_FAULTS].map((bad) => [bad.mistake, bad] as const))(
    '%s',
    (_, { yaml, said, whole }) => {
      const { text, places } = unmark(whole === true ? yaml : scenarioText(yaml));
      const found = problemsOf(text);
      expect(found.texts).toEqual(said);
      expect(found.places).toEqual(places);
    },
  );

  it('the message names file, line and column, then the fix, one problem after the other', () => {
    const text = scenarioText('seed: 7\nfualts: []');
    expect(problemsOf(text).message.split('\n')).toEqual([
      matchMessage(/^s\.yaml:7:7: seed: /, 7),
      matchMessage(/^ {4}fix: /, '"7"'),
      matchMessage(/^s\.yaml:8:1: fualts: /, '"fualts"'),
      matchMessage(/^ {4}fix: /, '"faults"'),
    ]);
  });

  it.each([
    ['{"name":"s","seed":7,"fualts":[]}', 'unknown key "fualts"'],
    ['{"name":"s","seed":9007199254740993}', 'write "9007199254740993" in quotes'],
    ['{"name":"s","name":"t"}', 'written twice'],
  ])('%s, as programs write it, is told as any other YAML', (json, said) => {
    expect(problemsOf(json).message).toContain(said);
    expect(problemsOf(json).message).toBe(problemsOf(`${json}\n`).message);
  });

  it('the scenario that the mistakes are added to has none', () => {
    expect(problemsOf(scenarioText('')).message).toBe('');
  });
});
