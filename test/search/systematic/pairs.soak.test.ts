import { it } from 'vitest';

import { FIRST_SEED } from '../../support/seeds.ts';
import {
  enumerate,
  expectComplete,
  expectPassed,
  readBundled,
  SMALL_SCENARIOS,
} from './enumerate.ts';

/** All pairs of these take hours, so the seed of each soak selects one of this many parts. */
const PARTS = {
  'small/raft-one-election': 40,
  'small/redlock-one-handover': 40,
  'small/zk-one-handover': 40,
};

it.each(SMALL_SCENARIOS)('%s survives the pairs of faults', { timeout: 0 }, async (name) => {
  const parts = PARTS[name];
  const shard = parts && { index: 1 + (FIRST_SEED % parts), of: parts };
  const result = await enumerate(readBundled(name), { depth: 2, shard });
  if (parts === undefined) expectComplete(result, 2);
  else expectPassed(result);
});
