import { expect, it } from 'vitest';

import { RETRY_AFTER_STALL } from '../mode.ts';
import { ALL_INDICES, findDifferences, playSequences, useRealZooKeeper } from './real-zookeeper.ts';
import { sequence } from './zookeeper-sequences.ts';

useRealZooKeeper();

it(
  'a real ZooKeeper server matches the simulated one on sequences without session expiry',
  RETRY_AFTER_STALL,
  async () => {
    const indices = ALL_INDICES.filter((index) =>
      sequence(index).every(({ does }) => does !== 'expire'),
    );
    expect(findDifferences(indices, await playSequences(indices, 10))).toEqual([]);
  },
);
