import { expect, it } from 'vitest';

import { REPLICA_CHECKS } from '../../../src/cli/selfcheck/replica-checks.ts';
import { checkTheory } from '../../../src/cli/selfcheck/theory-check.ts';

it.each(REPLICA_CHECKS.map((check) => [check.what, check] as const))('%s', (_, check) => {
  const { holds, measured, standardError, theory } = checkTheory(check, 6);
  expect(holds, `${measured} instead of ${theory}`).toBe(true);
  expect(standardError).toBeLessThan(theory / 10);
});
