// A snapshot cannot see into closures. If it missed state there, `explore` could pass falsely.
import { afterAll, expect, it } from 'vitest';

import type { Subject } from '../../../../src/search/documents/document.ts';
import { getActionKind, type Action } from '../../../../src/search/explore/action.ts';
import { parseBounds } from '../../../../src/search/explore/bounds.ts';
import type { Exploration } from '../../../../src/search/explore/exploration.ts';
import { ExploredCluster } from '../../../../src/search/explore/explored-cluster.ts';
import { createSmallWorld } from '../../../../src/search/explore/small-world.ts';
import { Region } from '../../../../src/search/explore/snapshot/region.ts';
import { TransitionCache } from '../../../../src/search/explore/transition-cache.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { shippedProtocols } from '../../../protocols/shipped.ts';
import { readDefaultScenario } from './subjects.ts';
import { findChanged, HeapInspector } from './unrestored-state.ts';

const BOUNDS = 'requests=3,timeouts=6,clientTimeouts=2,messages=60,crashes=1,duplicates=1';
const MAX_STEPS = 40;

const inspector = new HeapInspector();

afterAll(() => {
  inspector.close();
});

function createExploration(subject: Subject): Exploration {
  const size = { servers: null, clients: 2, seed: '1' };
  return createSmallWorld(subject, parseBounds(BOUNDS), size).exploration;
}

/** Prefers deliveries and requests, so that the protocol makes progress. */
function generatePath(exploration: Exploration): Action[] {
  const random = new RandomStream('1', 'path');
  const cache = new TransitionCache(exploration, true);
  const path: Action[] = [];
  while (path.length < MAX_STEPS) {
    const { state, violations } = cache.after(path);
    const enabled = violations.length === 0 ? state.enabled() : [];
    if (enabled.length === 0) break;
    const useful = enabled.filter((step) => ['deliver', 'request'].includes(getActionKind(step)));
    path.push(random.pick(useful.length > 0 && random.chance(900_000) ? useful : enabled));
  }
  cache.suspend();
  return path;
}

/** Runs a path, then restores each snapshot on it and compares the heap with what it was. */
function expectFullRestores(subject: Subject): void {
  const exploration = createExploration(subject);
  const path = generatePath(exploration);
  const cluster = new ExploredCluster(exploration, [], true);
  const skipped = [cluster, exploration, exploration.scenario];
  const states = path.map((step, steps) => {
    cluster.suspend();
    const snapshot = cluster.save();
    expect(snapshot, 'a class is outside the folders of snapshot-fields.mjs').not.toBeNull();
    const heap = inspector.copy(cluster.world, skipped);
    cluster.apply(step);
    return { steps, snapshot: snapshot!, heap };
  });
  cluster.suspend();
  let restored = 0;
  for (const { steps, snapshot, heap } of states.reverse()) {
    if (!cluster.restore(snapshot, steps)) continue;
    restored += 1;
    expect(findChanged(heap), 'keep these objects in fields').toEqual([]);
  }
  expect(restored).toBeGreaterThan(0);
}

it('finds an object that only a closure refers to', () => {
  const createCounter = (): (() => number) => {
    const calls: number[] = [];
    return () => calls.push(1);
  };
  const root = { count: createCounter() };
  const region = new Region([root], () => false);
  const snapshot = region.snapshot()!;
  const heap = inspector.copy(root);
  root.count();
  region.restore(snapshot);
  expect(findChanged(heap)).toEqual([expect.stringContaining('calls')]);
});

it.each(
  shippedProtocols()
    .map(({ name }) => name)
    .filter((name) => name !== 'redlock'),
)('a snapshot restores all state of %s', (protocol) => {
  expectFullRestores(readDefaultScenario(protocol));
});

it('redlock, whose clients keep state in closures, has no snapshots', () => {
  const cluster = new ExploredCluster(createExploration(readDefaultScenario('redlock')), [], true);
  cluster.suspend();
  expect(cluster.save()).toBeNull();
});
