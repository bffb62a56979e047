import { expect, test } from 'vitest';

import { readRecording } from '../recordings.ts';
import { RECORDING, SEQUENCES } from './sequences.ts';
import { runSimulated } from './topologies.ts';

test('a client sees replication, a planned failover and a killed primary as on the recorded servers', async () => {
  expect([await runSimulated(SEQUENCES)]).toEqual(readRecording(RECORDING));
});
