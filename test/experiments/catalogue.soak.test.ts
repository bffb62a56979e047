import { test } from 'vitest';

import { EXPERIMENTS } from '../renaming/verdicts.ts';
import { BUGS, CORRECT, expectNoAlarm } from './catalogue.ts';

test.for([...BUGS.map(([name]) => `${name}-fixed`), ...CORRECT])(
  '%s raises no alarm in any experiment of its plan',
  async (name) => {
    await expectNoAlarm(name, EXPERIMENTS);
  },
);
