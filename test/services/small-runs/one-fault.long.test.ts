// The enumeration of single faults must hold for our own code, and must find what one fault breaks.
import { expect, it } from 'vitest';

import { listBuckets, parseSeeds, readSubject } from '../../../src/search/index.ts';
import {
  enumerate,
  expectComplete,
  expectPassed,
  readBundled,
} from '../../search/systematic/enumerate.ts';
import { definePayment } from './payment.ts';

// The release check searches all small scenarios.
it.each(['small/tcc-one-transfer', 'small/2pc-one-transaction'])(
  '%s survives a share of the single faults',
  async (name) => {
    const shard = { index: 1, of: 24 };
    expectPassed(await enumerate(readBundled(name), { depth: 1, shard }));
  },
);

const STALE_READ = `protocol: raft
bug: local-leader-read
topology: { servers: 3, clients: 2 }
duration: 900ms
script:
  - { at: 20ms, client: c1, do: write, value: 1 }
  - { at: 600ms, client: c2, do: write, value: 2 }
  - { at: 850ms, client: c1, do: read }
faults: [{ at: 2ms, kind: fire-timer, timer: election, target: n1 }]`;

it('one isolation shows a stale read', async () => {
  const search = (options: object) => enumerate(readSubject(STALE_READ, 'a.yaml'), options);
  // This batch had the run last time, so a change to the search only costs time.
  const pinned = await search({ seeds: parseSeeds('12..12') });
  const result = pinned.tally.failed > 0 ? pinned : await search({ depth: 1, bail: true });
  expect(listBuckets(result.tally)).toMatchObject([{ property: 'reads-are-fresh' }]);
});

/** Each node takes silence as a sign that the other cannot hear it either. */
const FAILOVER = {
  nodes: Object.fromEntries(
    ['primary', 'backup'].map((name, index) => [
      name,
      (env) => ({
        isLeader: index === 0,
        onStart() {
          env.setTimer('beat', 10_000);
          this.onMessage();
        },
        onMessage: () => env.setTimer('silence', index === 0 ? 30_000 : 60_000),
        onTimer(timer) {
          if (timer === 'silence') this.isLeader = index === 1;
          else env.send(1 - index, { type: 'beat' });
          if (timer === 'beat') env.setTimer('beat', 10_000);
        },
      }),
    ]),
  ),
  network: { latency: '1ms' },
  duration: '100ms',
  always: {
    'one leader': (sim) =>
      [...sim.nodes('primary'), ...sim.nodes('backup')].filter((one) => one.isLeader).length < 2,
  },
};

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
  ['one-way', 'isolate-one', FAILOVER],
  ['failed-sync', 'stalled-disk', CARELESS_STORE],
])('one %s finds a bug that %s does not', async (needed, other, system) => {
  const search = (kind: string) =>
    enumerate(definePayment(false, { ...system, faults: { weights: { [kind]: 1 } } }), {
      depth: 1,
    });
  expect(listBuckets((await search(needed)).tally)).toHaveLength(1);
  expectComplete(await search(other), 1);
});
