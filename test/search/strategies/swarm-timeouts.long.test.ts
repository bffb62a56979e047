import { describe, expect, it } from 'vitest';

import { findBySeed } from '../../support/find-seed.ts';
import { drawSuiteRun, listViolated, readSuite } from '../../support/suite-runs.ts';

const findUneven = ({ faults }) => faults?.find(({ id }) => id === 'uneven');

describe.each(['raft', 'zookeeper', '2pc', 'tcc', 'sequential'])('the suite %s', (name) => {
  const suite = readSuite(name);
  const runs = Array.from({ length: 200 }, (_, seed) => drawSuiteRun(suite, seed)).filter(
    ({ document }) => findUneven(document) !== undefined,
  );

  it('extends the liveness bound together with a timeout', () => {
    const slow = runs.filter(({ document }) => findUneven(document).atLeast !== undefined);
    expect(slow).not.toEqual([]);
    for (const { document } of slow) expect(document.liveness).toBeDefined();
  });

  it('passes with an uneven timeout', () => {
    expect(runs.slice(0, 3).flatMap(listViolated)).toEqual([]);
  });
});

it('never shortens a timeout on which a lease relies', () => {
  const suite = readSuite(
    'raft',
    'config: { reads: lease, checkQuorum: true, stickyLeader: true }',
  );
  for (let seed = 1; seed <= 200; seed += 1) {
    const fault = findUneven(drawSuiteRun(suite, seed).document);
    if (fault !== undefined) expect(fault.atLeast).toBeDefined();
  }
});

it('finds a granted pre-vote that resets the election timer', () => {
  const suite = readSuite('raft', 'bug: pre-vote-resets-timer');
  const seed = findBySeed({ pinned: 11, count: 100 }, (one) =>
    listViolated(drawSuiteRun(suite, one)).includes('liveness') ? one : undefined,
  );
  expect(seed).toBeDefined();
  expect(listViolated(drawSuiteRun(readSuite('raft'), seed!))).toEqual([]);
});
