import { it } from 'vitest';

import { RETRY_AFTER_STALL } from '../mode.ts';
import { runOnRealServers } from './redis-real.ts';
import { runOnPreset, runOnServer } from './redis-simulated.ts';
import { SITUATIONS, SYSTEM } from './redis-situations.ts';
import { expectAmongSeeds, recordOutcome } from './situations.ts';

// A stalled machine makes the Sentinels fail over by themselves, or WAIT time out.
it.concurrent.each(SITUATIONS)(
  'real Redis with Sentinel: $name',
  { ...RETRY_AFTER_STALL, timeout: 150_000 },
  async (situation) => {
    const outcome = await runOnRealServers(situation);
    recordOutcome(SYSTEM, situation.name, outcome);
    await expectAmongSeeds([outcome], (seed) => runOnServer(situation, seed), 3);
    await expectAmongSeeds([outcome], (seed) => runOnPreset(situation, seed), 50);
  },
);
