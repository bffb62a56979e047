import { expect, it } from 'vitest';

import { WORKLOADS } from '../../../src/checker/workloads/catalogue.ts';
import { expectOfSample } from '../../support/seeds.ts';
import { compareWithOracle, ORACLES } from './oracles/compare.ts';

const HISTORIES = 500;

it('every workload has an oracle', () => {
  expect(new Set(ORACLES.map(({ model }) => model))).toEqual(
    new Set(WORKLOADS.map(({ name }) => name)),
  );
});

it.each(ORACLES)('$model agrees with a brute-force search for an execution', (oracle) => {
  const { holds, violated, differences } = compareWithOracle(oracle, HISTORIES);
  expect(differences.slice(0, 1)).toEqual([]);
  expectOfSample(Math.min(holds, violated)).toBeGreaterThan(HISTORIES / 10);
});
