import { it } from 'vitest';

import { parseSeeds, runCampaign } from '../../../src/search/index.ts';
import { BUNDLED } from '../../bundled/bundled.ts';
import { enumerate, expectComplete, expectPassed, readBundled } from './enumerate.ts';

const SUITES = BUNDLED.filter((name) => name.startsWith('core/'));

it.each(SUITES)('%s passes its first 3,000 seeds', { timeout: 0 }, async (name) => {
  const subjects = [readBundled(name)];
  expectPassed(await runCampaign({ subjects, seeds: parseSeeds('3000'), workers: 0 }));
});

it.each(SUITES)('%s survives every single fault', { timeout: 0 }, async (name) => {
  expectComplete(await enumerate(readBundled(name), { depth: 1 }), 1);
});
