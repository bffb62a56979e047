import { expect, it } from 'vitest';
import { toSafeFileName } from '../../src/report/safe-file-name.ts';
import { matchMessage } from '../message.ts';
import { findProblems, scenarioText } from '../scenario/spec/marked-file.ts';

it("a scenario's directory has its name, unless the name is reserved", () => {
  expect(['showcase', 'last-one', 'console'].map(toSafeFileName)).toEqual([
    'showcase',
    'last-one',
    'console',
  ]);
  expect(['last', 'last-failed', 'con', 'lpt1'].map(toSafeFileName)).toEqual([
    'last_',
    'last-failed_',
    'con_',
    'lpt1_',
  ]);
});

it('long names are shortened and remain distinct', () => {
  const [a, b] = ['a', 'b'].map((end) => toSafeFileName(`${'x'.repeat(254)}${end}`));
  expect([a!.length, b!.length, a === b]).toEqual([100, 100, false]);
});

it('a name that is too long is rejected, and the error gives the limit', () => {
  expect(findProblems(scenarioText(`name: ${'x'.repeat(255)}`)).texts).toEqual([]);
  expect(findProblems(scenarioText(`name: ${'x'.repeat(256)}`)).texts[0]).toEqual(
    matchMessage('name:', 255),
  );
});
