import { expect, it } from 'vitest';

import { formatWithVariables, quoteShellArgument } from '../../src/util/text/shell.ts';

it.each([
  ['my scenario.yaml', '"my scenario.yaml"', '"my scenario.yaml"'],
  ['costs $5', `'costs $5'`, '"costs $5"'],
  ['"a&b"', `'"a&b"'`, '"""a&b"""'],
  ['a b\\', `'a b\\'`, '"a b\\\\"'],
])('quotes %s for sh and cmd', (text, sh, cmd) => {
  expect([quoteShellArgument(text, 'sh'), quoteShellArgument(text, 'cmd')]).toEqual([sh, cmd]);
});

it('sets a variable for one command', () => {
  expect(formatWithVariables({ A: '1' }, 'node', 'sh')).toBe('A=1 node');
  expect(formatWithVariables({ A: '1' }, 'node', 'cmd')).toBe('cmd /c set "A=1" ^&^& node');
});
