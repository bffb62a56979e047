import { expect, test } from 'vitest';

import { RETRY_AFTER_STALL } from '../mode.ts';
import { updateRecording } from '../recordings.ts';
import { RECORDING, SEQUENCES } from './sequences.ts';
import { runReal, runSimulated } from './topologies.ts';

// A stalled machine makes the real Sentinels fail over by themselves, hence the retries.
test(
  'a client sees the same on real Redis with Sentinel',
  { ...RETRY_AFTER_STALL, timeout: 150_000 },
  async () => {
    const [simulated, real] = [await runSimulated(SEQUENCES), await runReal(SEQUENCES, 60_000)];
    expect(real.at(-1)).toBe('done');
    updateRecording(RECORDING, [real]);
    expect(simulated).toEqual(real);
  },
);
