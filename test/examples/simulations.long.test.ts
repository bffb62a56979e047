import { expect, it } from 'vitest';

import { shippedSimulations, violations } from './simulations.ts';
import { scaled } from '../support/full-run.ts';

it.each(await shippedSimulations())('%s raises no false alarm', (_file, simulation) => {
  for (let seed = 1; seed <= scaled(1_000); seed += 1)
    expect(violations(simulation, seed)).toEqual([]);
});
