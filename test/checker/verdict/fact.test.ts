import { expect, it } from 'vitest';

import {
  anomaly,
  because,
  fact,
  factText,
  renderViolation,
} from '../../../src/checker/verdict/fact.ts';

it('a structured message keeps its template and parameters until it is formatted', () => {
  const read = fact`${'c1'} read ${'{0}'}`;
  const message = anomaly('stale read', fact`${read} ${2} times.`);
  expect(message).toEqual({
    kind: 'stale read',
    template: 'Stale read: {0} {1} times.',
    parameters: [{ template: '{0} read {1}', parameters: ['c1', '{0}'] }, 2],
  });
  // A parameter that looks like a placeholder is not substituted.
  expect(factText(message)).toBe('Stale read: c1 read {0} 2 times.');
  expect(
    renderViolation(message, [because('ended first', fact`${[1, 2]} ended first.`)]),
  ).toMatchObject({
    anomaly: { kind: 'stale read' },
    reasons: [{ kind: 'ended first' }],
    because: ['1, 2 ended first.'],
  });
});
