import { expect, it } from 'vitest';

import { FIRST_SEED } from '../support/seeds.ts';
import { BUNDLED, bundled, listUnexpectedVerdicts, readScenarioText } from './bundled.ts';

/** A scenario that sets its own seed makes a claim only about that seed. */
const holdsForAnySeed = (name: string): boolean => !/^seed:/m.test(readScenarioText(name));

/** The `declared` tests run seed 1, the default. */
const SEEDS = [String(FIRST_SEED + 1)];

it.each(BUNDLED.filter(holdsForAnySeed))(
  '%s has its expected verdicts with another seed',
  (name) => {
    expect(listUnexpectedVerdicts(bundled(name), SEEDS)).toEqual([]);
  },
);
