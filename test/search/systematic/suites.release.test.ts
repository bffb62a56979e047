import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { parseSeeds, runCampaign } from '../../../src/search/index.ts';
import { BUNDLED } from '../../bundled/bundled.ts';
import { FIRST_SEED } from '../../support/seeds.ts';
import { enumerate, expectPassed, readBundled, SMALL_SCENARIOS } from './enumerate.ts';

const SUITES = BUNDLED.filter((name) => name.startsWith('core/'));
/** `npm run bench -- searches` runs all shards. */
const SEARCHES = JSON.parse(readFileSync('benchmarks/searches/searches.json', 'utf8'));
const PARTS_PER_SHARD = 8;

it.each(SUITES)('%s passes 30 new seeds', async (name) => {
  const seeds = parseSeeds(`${FIRST_SEED}..${FIRST_SEED + 29}`);
  expectPassed(await runCampaign({ subjects: [readBundled(name)], seeds, workers: 0 }));
});

it.each([...SUITES, ...SMALL_SCENARIOS])('%s survives a shard of its search', async (name) => {
  expect(SEARCHES).toHaveProperty([name]);
  const { depth, shards } = SEARCHES[name];
  const of = shards * PARTS_PER_SHARD;
  const shard = { index: 1 + (FIRST_SEED % of), of };
  expectPassed(await enumerate(readBundled(name), { depth, shard }));
});
