import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';

import { matchMessage } from './message.ts';

it.each([
  ['a missing detail', 'n1 crashed', ['n1', 'n2']],
  ['part of a name', 'n10 crashed', ['n1']],
  ['part of a number', 'n1 waited 1.5 s, 21 times', [1]],
  ['an empty text', '', []],
  ['a value without a message', undefined, []],
])('rejects %s', (_, actual, details) => {
  expect(actual).not.toEqual(matchMessage(...details));
});

it('snapshots the lines with the details, without paths and other numbers', () => {
  const error = new Error(`first\nn1 wrote 7 bytes to ${tmpdir()}/a-Xy/log   in 12.5 ms\nlast`);
  expect(error).toEqual(matchMessage('n1', 7));
});
