import { expect, it } from 'vitest';

import { anomaly, because, fact, factText, tell } from '../../../src/checker/verdict/fact.ts';

it('a fact is its template and what fills it, and becomes a sentence at the edge', () => {
  const read = fact`${'c1'} read ${'{0}'}`;
  const told = anomaly('stale read', fact`${read} ${2} times.`);
  expect(told).toEqual({
    kind: 'stale read',
    template: 'Stale read: {0} {1} times.',
    parameters: [{ template: '{0} read {1}', parameters: ['c1', '{0}'] }, 2],
  });
  // A value that looks like a place is none.
  expect(factText(told)).toBe('Stale read: c1 read {0} 2 times.');
  expect(tell(told, [because('ended first', fact`${[1, 2]} ended first.`)])).toMatchObject({
    anomaly: { kind: 'stale read' },
    reasons: [{ kind: 'ended first' }],
    because: ['1, 2 ended first.'],
  });
});
