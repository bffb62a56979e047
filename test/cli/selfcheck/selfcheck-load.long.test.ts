import { expect, it } from 'vitest';

import { LOAD_CHECKS } from '../../../src/cli/selfcheck/load-checks.ts';
import { checkTheory } from '../../../src/cli/selfcheck/theory-check.ts';

const SAMPLES = 4;

it.each(LOAD_CHECKS.map((check) => [check.what, check] as const))('%s', (_, check) => {
  const { holds, measured, standardError, theory } = checkTheory(check, SAMPLES);
  expect(holds, `${measured} instead of ${theory}`).toBe(true);
  expect(standardError).toBeLessThan(theory / 10);
});
