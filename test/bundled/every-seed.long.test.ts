import { describe, expect, it } from 'vitest';

import { runScenario } from '../../src/scenario/runner/run.ts';
import {
  BUNDLED,
  bundled,
  listUnexpectedVerdicts,
  listSeeds,
  readScenarioText,
} from './bundled.ts';
import { scaled } from '../support/full-run.ts';
import { sampleTests } from '../support/sample-tests.ts';

sampleTests(120);

/** The scenarios with random faults, and the number of seeds on which each must pass. */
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

/** A scenario that sets its own seed makes a claim only about that seed. */
const holdsForAnySeed = (name: string): boolean => !/^seed:/m.test(readScenarioText(name));

it.each(BUNDLED.filter(holdsForAnySeed))(
  '%s has its expected verdicts with other seeds',
  (name) => {
    // The `declared` tests run seed 1, the default.
    expect(listUnexpectedVerdicts(bundled(name), listSeeds(1 + scaled(2)).slice(1))).toEqual([]);
  },
);

it.each(Object.entries(PROFILES))('%s has no false positive', (name, runs) => {
  expect(listUnexpectedVerdicts(bundled(name), listSeeds(scaled(runs)))).toEqual([]);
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
