import { test } from 'vitest';

import { EXPERIMENTS } from '../renaming/verdicts.ts';
import { selectSlice } from '../support/seeds.ts';
import { BUGS, CORRECT, expectNoAlarm } from './catalogue.ts';

test.for(selectSlice([...BUGS.map(([name]) => `${name}-fixed`), ...CORRECT], 8))(
  '%s raises no alarm in any experiment of its plan',
  async (name) => {
    await expectNoAlarm(name, EXPERIMENTS);
  },
);
