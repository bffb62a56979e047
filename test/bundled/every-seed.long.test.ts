import { describe, expect, it } from 'vitest';

import { runScenario } from '../../src/scenario/runner/run.ts';
import { BUNDLED, bundled, listUnexpectedVerdicts } from './bundled.ts';
import { listSeeds } from '../support/seeds.ts';

/** The scenarios with random faults, and the number of seeds on which each must pass in the soak. */
const PROFILES: Readonly<Record<string, number>> = {
  'raft/default-faults': 200,
  'redlock/redlock-faults': 60,
  'redlock/fair-lock-faults': 60,
  'etcd/etcd-faults': 25,
  'etcd/etcd-faults-lock-delay': 25,
  ...Object.fromEntries(
    BUNDLED.filter((name) => name.startsWith('zookeeper/zk-faults')).map((name) => [name, 25]),
  ),
};

it.each(Object.entries(PROFILES))('%s has no false positive', (name, runs) => {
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
