import { Linter } from 'eslint';
import { expect, it } from 'vitest';

import snapshots from '../../../tools/lint/snapshots.js';

it.each([
  ['let n = 0; return () => n++;', 1],
  ['return () => { items = []; };', 1],
  ['let a; later(() => { [a] = items; });', 1],
  ['let n = 0; later(() => items.forEach(() => n++));', 1],
  ['let n = 0; items.forEach(() => n++);', 0],
  ['let n = 0; n += 1; return () => n;', 0],
  ['return () => { let n = 0; n += 1; };', 0],
])('no-closure-state: %s', (body, count) => {
  const messages = new Linter().verify(`function f(items) { ${body} }`, {
    plugins: { snapshots },
    rules: { 'snapshots/no-closure-state': 'error' },
  });
  expect(messages.map(({ ruleId }) => ruleId)).toEqual(
    new Array(count).fill('snapshots/no-closure-state'),
  );
});
