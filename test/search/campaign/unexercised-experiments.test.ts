import { expect, it } from 'vitest';

import { listUnexercisedExperimentChecks } from '../../../src/search/campaign/unexercised-experiments.ts';
import { createResult } from './results.ts';

it.each([
  [{ scenario: 's', runs: [1], experimentCount: 0 }, ['requests-atomic']],
  [{ scenario: 's', runs: [1], experimentCount: 2 }, []],
  [{ scenario: 's', runs: [], experimentCount: 0 }, []],
  [{ scenario: 'other', runs: [1], experimentCount: 0 }, []],
])('with the selection %j, these checks have no experiment: %j', (plan, expected) => {
  const document = { checks: { 'requests-atomic': true } };
  const result = createResult({ document, selection: { plans: [plan] } });
  expect(listUnexercisedExperimentChecks(result).map(({ check }) => check)).toEqual(expected);
});
