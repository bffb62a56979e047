import { describe, expect, it } from 'vitest';

import { findBySeed } from '../../support/find-seed.ts';
import { drawSuiteRun, listViolated, readSuite } from '../../support/suite-runs.ts';

const PINNED: Readonly<Record<string, number>> = {
  'transfer-not-resumed': 6,
  'no-vote-awaits-timeout': 62,
};

it('does not take the reply to an earlier copy of a release for a missing notification', () => {
  expect(listViolated(drawSuiteRun(readSuite('redlock'), 10_280))).toEqual([]);
});

describe.each([
  ['raft', 'no-needless-wait'],
  ['zookeeper', 'no-needless-wait'],
  ['2pc', 'no-needless-wait'],
  ['tcc', 'no-needless-wait'],
  ['redlock', 'no-lost-wakeup'],
])('the suite %s', (name, property) => {
  const { document, protocols } = readSuite(name);
  const bugs = protocols[document.protocol].bugs.filter(({ caughtBy }) => caughtBy[0] === property);

  it.each(bugs.map(({ id }) => id))('finds %s', (id) => {
    const suite = readSuite(name, `bug: ${id}`);
    const found = findBySeed({ pinned: PINNED[id], count: 300 }, (seed) =>
      listViolated(drawSuiteRun(suite, seed)).find((violated) => violated === property),
    );
    expect(found).toBe(property);
  });
});
