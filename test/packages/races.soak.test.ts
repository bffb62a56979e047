import { expect, test } from 'vitest';

import { EXPERIMENTS, fuzz } from '../renaming/verdicts.ts';
import { selectSlice } from '../support/seeds.ts';
import { DESIGNS, FOLDER, PASSED } from './race-designs.ts';

test.for(selectSlice(DESIGNS, 3))('%s passes every experiment without its bug', async ([name]) => {
  expect(await fuzz(`${FOLDER}/designs/sim.js:${name}-fixed`, EXPERIMENTS)).toEqual(PASSED);
});
