import { describe, expect, it } from 'vitest';

import type { BugDefinition } from '../../../../src/protocols/kit/protocol.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import type { Subject } from '../../../../src/search/documents/document.ts';
import { parseBounds } from '../../../../src/search/explore/bounds.ts';
import { explore, type ExploreProgress } from '../../../../src/search/explore/explore.ts';
import { withSetup } from '../../../../src/search/explore/bounds-schedule.ts';
import { createSmallWorld } from '../../../../src/search/explore/small-world.ts';
import { shippedProtocols } from '../../../protocols/shipped.ts';
import { readDefaultScenario } from './subjects.ts';

const BOUNDS = 'requests=2,timeouts=4,clientTimeouts=2,crashes=1,duplicates=1';
const OPTIONS = { order: 'depth-first', stopAtFirst: false, maxStates: 150, prune: true } as const;

/** A bug needs all of the states to show. */
const CORRECT_STATES = 50;

function run(subject: Subject, maxStates: number): ExploreProgress {
  const size = { servers: null, clients: 2, seed: '1' };
  const { exploration } = createSmallWorld(subject, parseBounds(BOUNDS), size);
  return { ...[...explore(exploration, { ...OPTIONS, maxStates })].at(-1)!, replayed: 0 };
}

/** Explores twice, expects equal results, and returns one. */
function compare(protocol: string, bug: BugDefinition | null): ExploreProgress {
  const base = readDefaultScenario(protocol);
  const subject =
    bug === null ? base : withSetup({ ...base, document: { ...base.document, bug: bug.id } }, bug);
  const maxStates = bug === null ? CORRECT_STATES : OPTIONS.maxStates;
  // A copy of a protocol counts as user-defined, so each path is replayed from its start.
  const replayed = run(
    { ...subject, protocols: { [protocol]: { ...PROTOCOLS[protocol]! } } },
    maxStates,
  );
  expect(run(subject, maxStates)).toEqual(replayed);
  return replayed;
}

describe('snapshots and replay find the same states and violations', () => {
  it.each(shippedProtocols().map(({ name }) => name))('in %s', (name) => {
    expect(compare(name, null).violations).toEqual([]);
  });

  it.each([
    ['multi-paxos', 'talks-before-disk'],
    ['commit', 'decision-before-force'],
    ['tcc', 'try-only-checks'],
    ['notification', 'applies-again'],
  ])('in %s, where both find %s', (name, id) => {
    const bug = PROTOCOLS[name]!.bugs.find((candidate) => candidate.id === id)!;
    expect(compare(name, bug).violations).not.toEqual([]);
  });
});
