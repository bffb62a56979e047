import { readFileSync } from 'node:fs';

import { afterEach, expect, it, vi } from 'vitest';

import { readSubject, type Subject } from '../../../src/search/documents/document.ts';
import { parseBounds } from '../../../src/search/explore/bounds.ts';
import { ClusterState } from '../../../src/search/explore/cluster-state.ts';
import {
  explore,
  type ExploreProgress,
  type SearchOrder,
} from '../../../src/search/explore/explore.ts';
import { ExploredCluster } from '../../../src/search/explore/explored-cluster.ts';
import { createSmallWorld } from '../../../src/search/explore/small-world.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';

const BOUNDS = 'requests=2,timeouts=2,clientTimeouts=1,crashes=1,messages=20';

function loadSubject(name: string): Subject {
  const file = `scenarios/${name}.yaml`;
  return readSubject(readFileSync(file, 'utf8'), file);
}

/** A copy of a protocol counts as user-defined, so each path is replayed from its start. */
function asUserDefined(subject: Subject): Subject {
  const { protocol } = subject.document;
  return { ...subject, protocols: { [protocol]: { ...PROTOCOLS[protocol]! } } };
}

function runExploration(subject: Subject, order: SearchOrder, maxStates: number): ExploreProgress {
  const size = { servers: null, clients: 2, seed: '1' };
  const { exploration } = createSmallWorld(subject, parseBounds(BOUNDS), size);
  const options = { order, stopAtFirst: false, maxStates, prune: true };
  return { ...[...explore(exploration, options)].at(-1)!, replayed: 0 };
}

afterEach(() => {
  vi.restoreAllMocks();
});

it.each([
  ...['commit', 'etcd', 'messaging', 'notification', 'paxos-commit', 'percolator', 'redlock']
    .concat(['replication', 'saga', 'tcc', 'three-phase', 'zookeeper'])
    .map((protocol) => `defaults/${protocol}-defaults`),
  'multi-paxos/multi-paxos-default-faults',
  // This scenario covers nodes with a limited capacity.
  'load/stampede',
])('exploring %s gives the same result with and without the cache', (name) => {
  const subject = loadSubject(name);
  expect(runExploration(subject, 'depth-first', 30)).toEqual(
    runExploration(asUserDefined(subject), 'depth-first', 30),
  );
});

it("executes fewer than half of the steps if the monitor's state is declared", () => {
  const apply = vi.spyOn(ExploredCluster.prototype, 'apply');
  const { transitions } = runExploration(
    loadSubject('defaults/commit-defaults'),
    'breadth-first',
    5_000,
  );
  expect(apply.mock.calls.length).toBeLessThan(transitions / 2);
});

it('gives the same result if wall clocks order the writes', () => {
  const lines = [
    'name: stamps',
    'title: stamps',
    'duration: 1s',
    'protocol: replication',
    'topology: { servers: 3, clients: 2 }',
    'config: { writes: quorum, clock: wall }',
    'script:',
    '  - { at: 1ms, client: c1, do: write, key: x, value: 1 }',
    '  - { at: 1ms, client: c2, do: write, key: x, value: 2 }',
  ];
  const subject = readSubject(lines.join('\n'), 'stamps.yaml');
  const expected = runExploration(asUserDefined(subject), 'breadth-first', 600);
  const finishStep = vi.spyOn(ClusterState.prototype, 'finishStep');
  expect(runExploration(subject, 'breadth-first', 600)).toEqual(expected);
  expect(new Set(finishStep.mock.calls.map(([{ isTimed }]) => isTimed))).toEqual(
    new Set([false, true]),
  );
});

it('restarts without the cache if a cached step turns out to be wrong', () => {
  const subject = loadSubject('defaults/commit-defaults');
  const expected = runExploration(subject, 'breadth-first', 300);
  const hasEffect = vi.spyOn(ClusterState.prototype, 'hasEffect').mockReturnValue(false);
  expect(runExploration(subject, 'breadth-first', 300)).toEqual(expected);
  expect(hasEffect).toHaveBeenCalledTimes(1);
});
