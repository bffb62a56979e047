import { expect, it } from 'vitest';

import { QUEUE_CHECKS } from '../../../src/cli/selfcheck/queue-checks.ts';
import { checkTheory } from '../../../src/cli/selfcheck/theory-check.ts';

it.each(QUEUE_CHECKS.map((check) => [check.what, check] as const))('%s', (_, check) => {
  const { holds, measured, standardError, theory } = checkTheory(check, 12);
  expect(holds, `${measured} instead of ${theory}`).toBe(true);
  // With a large standard error, almost any measurement would pass.
  expect(standardError).toBeLessThan(theory / 10);
});
