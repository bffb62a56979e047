import { expect, it } from 'vitest';
import { findUndocumented } from '../../tools/api/render.mjs';

const DOCUMENTED = { name: 'factText', comment: 'Returns the verdicts.', examples: [] };

it.each([
  [{}, []],
  [{ comment: '' }, ['no doc comment']],
  [{ name: 'simulate' }, ['no example']],
  [{ name: 'simulate', examples: ['simulate({});'] }, []],
])('reports an export with %j: %j', (changes, problems) => {
  const entries = [{ name: 'splitbrain', exports: [{ ...DOCUMENTED, ...changes }] }];
  expect(findUndocumented({ entries })).toEqual(
    problems.map((problem): unknown => expect.stringContaining(problem)),
  );
});
