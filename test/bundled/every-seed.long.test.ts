import { describe, expect, it } from 'vitest';

import { runScenario } from '../../src/scenario/runner/run.ts';
import { BUNDLED, bundled, listUnexpectedVerdicts } from './bundled.ts';
import { listSeeds } from '../support/seeds.ts';

/** The scenarios with random faults. */
const PROFILES = [
  'raft/default-faults',
  'redlock/redlock-faults',
  'redlock/fair-lock-faults',
  'etcd/etcd-faults',
  'etcd/etcd-faults-lock-delay',
  ...BUNDLED.filter((name) => name.startsWith('zookeeper/zk-faults')),
];

it.each(PROFILES)('%s has no false positive', (name) => {
  const seeds = listSeeds(3).map(String);
  expect(listUnexpectedVerdicts(bundled(name), seeds)).toEqual([]);
});

it.each(['raft/default-faults', 'redlock/redlock-faults', 'zookeeper/zk-faults'])(
  '%s has the same trace hash with and without invariant checks',
  (name) => {
    // The monitor drives the features after the heal.
    const scenario = { ...bundled(name), livenessUs: null };
    const checked = runScenario(scenario, { seed: '1' });
    expect(runScenario(scenario, { seed: '1', invariants: false }).hash).toBe(checked.hash);
  },
);

describe('regression seeds', () => {
  it.each([
    // A contender's session ends while it creates its lease, which once left two leases waiting.
    ['zookeeper/zk-faults-semaphore', '178'],
    // A contender is paused until its lease expires, while the response that shows its key is
    // queued.
    ['etcd/etcd-faults', '45'],
  ])('%s, seed %s', (name, seed) => {
    expect(listUnexpectedVerdicts(bundled(name), [seed])).toEqual([]);
  });
});
