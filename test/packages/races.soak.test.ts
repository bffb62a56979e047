import { expect, test } from 'vitest';

import { EXPERIMENTS, fuzz } from '../renaming/verdicts.ts';
import { DESIGNS, FOLDER, PASSED } from './race-designs.ts';

test.for(DESIGNS)('%s passes every experiment without its bug', async ([name]) => {
  expect(await fuzz(`${FOLDER}/designs/sim.js:${name}-fixed`, EXPERIMENTS)).toEqual(PASSED);
});
