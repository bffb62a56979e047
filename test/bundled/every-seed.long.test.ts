import { describe, expect, it } from 'vitest';

import { runScenario } from '../../src/scenario/run/run.ts';
import { BUNDLED, bundled, complaints, seedsOr, textOf } from './bundled.ts';

/** Profiles that draw their faults: many seeds, and no alarm on correct code. */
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

/** A scenario with a seed of its own tells of that run alone. */
const isOfAnySeed = (name: string): boolean => !/^seed:/m.test(textOf(name));

it.each(BUNDLED.filter(isOfAnySeed))('%s ends as declared, whatever the seed', (name) => {
  // The `declared` tests run seed 1, the default.
  expect(complaints(bundled(name), seedsOr(3).slice(1))).toEqual([]);
});

it.each(Object.entries(PROFILES))('%s raises no false alarm in %i runs', (name, runs) => {
  expect(complaints(bundled(name), seedsOr(runs))).toEqual([]);
});

it.each(['raft/default-faults', 'redlock/redlock-faults', 'zookeeper/zk-faults'])(
  '%s runs the same with and without the judge',
  (name) => {
    const judged = runScenario(bundled(name), { seed: '1' });
    expect(runScenario(bundled(name), { seed: '1', invariants: false }).hash).toBe(judged.hash);
  },
);

describe('runs that once went wrong', () => {
  it.each([
    // A contender whose session ends while it makes its lease: two leases would else wait at once.
    ['zookeeper/zk-faults-semaphore', '178'],
    // A contender that was paused until its lease had ended; the answer that shows its key waits for it all the while.
    ['etcd/etcd-faults', '45'],
  ])('%s, seed %s', (name, seed) => {
    expect(complaints(bundled(name), [seed])).toEqual([]);
  });
});
