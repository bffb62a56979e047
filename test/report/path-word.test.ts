import { expect, it } from 'vitest';
import { pathWord } from '../../src/report/path-word.ts';
import { matchMessage } from '../message.ts';
import { problemsOf, scenarioText } from '../scenario/spec/marked-file.ts';

it('a scenario has its own name as its folder, unless the folder of runs or an operating system needs that name', () => {
  expect(['showcase', 'last-one', 'console'].map(pathWord)).toEqual([
    'showcase',
    'last-one',
    'console',
  ]);
  expect(['last', 'last-failed', 'con', 'lpt1'].map(pathWord)).toEqual([
    'last_',
    'last-failed_',
    'con_',
    'lpt1_',
  ]);
});

it('long names are cut, and stay apart', () => {
  const [a, b] = ['a', 'b'].map((end) => pathWord(`${'x'.repeat(254)}${end}`));
  expect([a!.length, b!.length, a === b]).toEqual([100, 100, false]);
});

it('a name that no file system takes is refused with the limit', () => {
  expect(problemsOf(scenarioText(`name: ${'x'.repeat(255)}`)).texts).toEqual([]);
  expect(problemsOf(scenarioText(`name: ${'x'.repeat(256)}`)).texts[0]).toEqual(
    matchMessage('name:', 255),
  );
});
