import { expect, it } from 'vitest';

import { updateRecording } from '../recordings.ts';
import { ALL_INDICES, findDifferences, playSequences, useRealZooKeeper } from './real-zookeeper.ts';

/** The number of concurrent sequences. With many more, the clients' heartbeats are late. */
const WAVE = 100;

useRealZooKeeper();

it('a real ZooKeeper server expires sessions at the same time as the simulated one', async () => {
  const real = await playSequences(ALL_INDICES, WAVE);
  updateRecording('zookeeper-3.8.0', real);
  expect(findDifferences(ALL_INDICES, real)).toEqual([]);
});
