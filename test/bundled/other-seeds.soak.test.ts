import { expect, it } from 'vitest';

import { FIRST_SEED } from '../support/seeds.ts';
import { BUNDLED, bundled, listUnexpectedVerdicts, readScenarioText } from './bundled.ts';

/** A scenario that sets its own seed makes a claim only about that seed. */
const holdsForAnySeed = (name: string): boolean => !/^seed:/m.test(readScenarioText(name));

/** The `declared` tests run seed 1, the default. */
const SEEDS = [FIRST_SEED + 1, FIRST_SEED + 2].map(String);

it.each(BUNDLED.filter(holdsForAnySeed))(
  '%s has its expected verdicts with other seeds',
  (name) => {
    expect(listUnexpectedVerdicts(bundled(name), SEEDS)).toEqual([]);
  },
);
