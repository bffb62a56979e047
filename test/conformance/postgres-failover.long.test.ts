import { expect, test } from 'vitest';

import { readRecording } from './recordings.ts';
import { FAILOVERS, nameRecording, runSimulated } from './postgres-failover.ts';

test.for(FAILOVERS)('a client sees %s as on the recorded servers', async ([, mode, fault]) => {
  expect([await runSimulated(fault)]).toEqual(readRecording(nameRecording(mode)));
});
