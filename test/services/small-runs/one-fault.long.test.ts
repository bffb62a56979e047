// The enumeration of single faults must hold for our own code, and must find what one fault breaks.
import { expect, it } from 'vitest';

import { listBuckets } from '../../../src/search/index.ts';
import {
  enumerate,
  expectComplete,
  expectPassed,
  readBundled,
} from '../../search/systematic/enumerate.ts';
import { definePayment } from './payment.ts';

// The release check searches all small scenarios.
it.each(['small/tcc-one-transfer'])('%s survives a share of the single faults', async (name) => {
  const shard = { index: 1, of: 24 };
  expectPassed(await enumerate(readBundled(name), { depth: 1, shard }));
});

/** It confirms a write without a look at the result of its fsync. */
const CARELESS_STORE = {
  nodes: {
    store: (env) => ({
      isLost: false,
      onStart: () => env.setTimer('write', 1000),
      onTimer() {
        env.disk.append('log', 1);
        env.disk.sync(1);
      },
      onSynced(_token, error) {
        this.isLost = error !== null;
      },
    }),
  },
  always: { 'confirmed writes are durable': (sim) => !sim.nodes('store')[0]?.isLost },
};

/** It relies on one copy in any memory, which outlives the power loss of two servers. */
const UNSYNCED_STORE = {
  nodes: Object.fromEntries(
    ['a', 'b', 'c'].map((name) => [
      name,
      (env) => ({
        hasValue: env.incarnation === 1,
        onStart: () => env.setTimer('tick', 1000),
        onTimer: () => env.mark('tick'),
      }),
    ]),
  ),
  always: {
    'a copy remains': (sim) =>
      sim.nowUs < 500 || ['a', 'b', 'c'].some((name) => sim.nodes(name)[0]?.hasValue),
  },
};

it.each([
  ['power-loss-majority', 'power-loss-one', UNSYNCED_STORE],
  ['failed-sync', 'stalled-disk', CARELESS_STORE],
])('one %s finds a bug that %s does not', async (needed, other, system) => {
  const search = (kind: string) =>
    enumerate(definePayment(false, { ...system, faults: { weights: { [kind]: 1 } } }), {
      depth: 1,
    });
  expect(listBuckets((await search(needed)).tally)).toHaveLength(1);
  expectComplete(await search(other), 1);
});
