import { test } from 'vitest';

import { EXPERIMENTS } from '../renaming/verdicts.ts';
import { selectSlice } from '../support/seeds.ts';
import { BUGS, CORRECT, expectNoAlarm, OTHER_BUGS, testBugs } from './catalogue.ts';

const FIXED = [...BUGS, ...OTHER_BUGS].map(([name]) => `${name}-fixed`);

testBugs(OTHER_BUGS);

test.for(selectSlice([...FIXED, ...CORRECT], 8))(
  '%s raises no alarm in any experiment of its plan',
  async (name) => {
    await expectNoAlarm(name, EXPERIMENTS);
  },
);
