import { it } from 'vitest';

import { listScenarioFiles } from '../../src/search/index.ts';
import { selectSlice } from '../support/seeds.ts';
import { openBundled } from './playground/random-actions.ts';
import { expectTrueCaptions } from './true-captions.ts';

it.for(selectSlice(listScenarioFiles(), 4))('the captions of $name are true', ({ name }) => {
  expectTrueCaptions(openBundled(name).run);
});
