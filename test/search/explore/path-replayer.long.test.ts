import { describe, expect, it } from 'vitest';

import { readSubject, type Subject } from '../../../src/search/documents/document.ts';
import { omit } from '../../../src/util/objects.ts';
import type { Action } from '../../../src/search/explore/action.ts';
import { parseBounds } from '../../../src/search/explore/bounds.ts';
import type { Exploration } from '../../../src/search/explore/exploration.ts';
import { explore, type ExploreProgress } from '../../../src/search/explore/explore.ts';
import { ExploredCluster } from '../../../src/search/explore/explored-cluster.ts';
import { createSmallWorld } from '../../../src/search/explore/small-world.ts';
import { TransitionCache, type Reached } from '../../../src/search/explore/transition-cache.ts';
import { PathReplayer } from '../../../src/search/explore/path-replayer.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';

const RAFT = readSubject(
  [
    'name: small',
    'title: small',
    'duration: 1s',
    'protocol: raft',
    'topology: { servers: 3, clients: 1 }',
    'script:',
    '  - { at: 1ms, client: c1, do: write, key: x, value: 1 }',
    '  - { at: 2ms, client: c1, do: read, key: x }',
  ].join('\n'),
  'small.yaml',
);

function createExploration(subject: Subject, bounds: string): Exploration {
  const size = { servers: null, clients: 1, seed: '1' };
  return createSmallWorld(subject, parseBounds(bounds), size).exploration;
}

/** Returns everything that an exploration uses from a state. */
function summarize({ state, violations }: Reached): unknown {
  return {
    violations,
    key: violations.length === 0 ? state.key() : null,
    enabled: state.enabled(),
  };
}

/**
 * Takes a random walk with backtracking. At each step, the transition cache and the path replayer
 * must agree with a fresh cluster. Returns the number of replayed steps, and the number that fresh
 * clusters executed.
 */
function walkRandomly(exploration: Exploration, seed: string, pathCount: number): [number, number] {
  const random = new RandomStream(seed, 'wander');
  const cache = new TransitionCache(exploration);
  cache.suspend();
  const replayer = new PathReplayer(exploration);
  replayer.suspend();
  let path: Action[] = [];
  let executed = 0;
  for (let index = 0; index < pathCount; index += 1) {
    const { state, violations } = cache.after(path);
    const enabled = violations.length === 0 && path.length < 30 ? state.enabled() : [];
    if (enabled.length === 0 || random.chance(100_000))
      path = path.slice(0, Math.max(0, path.length - random.between(1, random.pick([3, 3, 20]))));
    else path = [...path, random.pick(enabled)];
    const reached = summarize(cache.after(path));
    cache.suspend();
    const { traceHash } = replayer.after(path);
    replayer.suspend();
    const fresh = new TransitionCache(exploration, true);
    expect(reached, `after ${path.join(' ')}`).toEqual(summarize(fresh.after(path)));
    fresh.suspend();
    expect(traceHash).toBe(new ExploredCluster(exploration, path).traceHash);
    executed += path.length;
  }
  return [replayer.replayed, executed];
}

describe('a restored cluster equals a fresh one', () => {
  it.each(['crashes=2,syncs=1,powerLosses=2', 'drops=2,duplicates=2'])(
    'for Raft with %s',
    (more) => {
      const bounds = `requests=2,timeouts=6,clientTimeouts=2,messages=30,${more}`;
      const [replayed, executed] = walkRandomly(createExploration(RAFT, bounds), more, 120);
      expect(replayed).toBeLessThan(executed / 4);
    },
  );
});

/**
 * A copy counts as user-defined, so every path is replayed from the start and every state is
 * observed.
 */
const WITHOUT_SNAPSHOTS: Subject = {
  ...RAFT,
  protocols: {
    raft: { ...PROTOCOLS['raft']!, states: omit(PROTOCOLS['raft']!.states!, 'learned') },
  },
};

it.each([
  ['depth-first', 'requests=1,timeouts=2,crashes=1,syncs=1'],
  ['breadth-first', 'requests=1,timeouts=2,symmetry=1'],
] as const)('%s exploration with %s gives the same result without snapshots', (order, bounds) => {
  const [restored, fresh] = [RAFT, WITHOUT_SNAPSHOTS].map((subject) => {
    let reached: ExploreProgress | null = null;
    const options = {
      order,
      stopAtFirst: false,
      maxStates: 300,
      prune: true,
    };
    for (const progress of explore(createExploration(subject, bounds), options)) reached = progress;
    return reached!;
  });
  expect(restored).toEqual({ ...fresh, replayed: restored!.replayed });
  expect(restored!.replayed).toBeLessThan(fresh!.replayed / 4);
});
