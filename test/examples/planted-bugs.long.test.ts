import { describe, expect, it } from 'vitest';

import { listSeeds } from '../support/seeds.ts';
import { shippedSimulations, violations } from './simulations.ts';

const shipped = await shippedSimulations();
const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);

describe.each(shipped)('%s', (_file, simulation) => {
  it('is correct', () => {
    for (const seed of listSeeds(5)) expect(violations(simulation, seed)).toEqual([]);
  });

  it.each(simulation.protocol.bugs.map(({ id }) => id))(
    'fails within 100 seeds with the bug %s',
    (bug) => {
      expect(seeds(100).some((seed) => violations(simulation, seed, bug).length > 0)).toBe(true);
    },
  );
});
