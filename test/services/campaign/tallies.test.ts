import { expect, it } from 'vitest';

import { listHandlers } from '../../../src/search/campaign/handler-tally.ts';
import { countHandlers } from '../../../src/services/campaign/tallies.ts';

it('a handler counts once in a run, and handlers are listed by position', () => {
  const at = (file: string, line: number, column: number) => ({
    file,
    line,
    column,
    kind: 'catch',
  });
  const handlers = new Map([
    [at('b.js', 1, 1), true],
    [at('b.js', 1, 1), false],
    [at('a.js', 10, 1), false],
    [at('a.js', 9, 10), true],
    [at('a.js', 9, 10), true],
    [at('a.js', 9, 2), false],
  ]);
  expect(listHandlers(countHandlers({ handlers }))).toEqual([
    { ...at('a.js', 9, 2), runs: 0 },
    { ...at('a.js', 9, 10), runs: 1 },
    { ...at('a.js', 10, 1), runs: 0 },
    { ...at('b.js', 1, 1), runs: 1 },
  ]);
});
