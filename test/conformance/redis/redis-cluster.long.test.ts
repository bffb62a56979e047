import { expect, test } from 'vitest';

import { readRecording } from '../recordings.ts';
import {
  CLUSTER_RECORDING,
  moveSimulatedSlot,
  runOnSimulatedCluster,
  SLOT_RECORDING,
} from './simulated-cluster.ts';

test('a client sees the same of the simulated and the recorded Redis Cluster', async () => {
  expect([await runOnSimulatedCluster()]).toEqual(readRecording(CLUSTER_RECORDING));
});

test('a move-slot fault looks like the recorded resharding', async () => {
  const lines = await moveSimulatedSlot();
  expect([lines]).toEqual(readRecording(SLOT_RECORDING));
  expect(lines.join()).toMatch(/ASK.*TRYAGAIN.*sunsubscribe.*MOVED/);
});
