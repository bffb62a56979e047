// A known failure must cover its own violations, and no others.
import { describe, expect, it } from 'vitest';

import { addBucket, isSameFailure, listBuckets } from '../../../src/search/campaign/bucket.ts';
import { compareCampaigns } from '../../../src/search/campaign/compare.ts';
import {
  formatIdentity,
  hasPlace,
  isCoveredBy,
  overlaps,
} from '../../../src/search/campaign/identity.ts';
import { isKnown, selectKnown } from '../../../src/search/campaign/known-failure.ts';
import {
  coversSignature,
  listFailures,
  listViolationsByPriority,
} from '../../../src/search/campaign/signature.ts';
import { addReport, emptyTally } from '../../../src/search/campaign/tally.ts';
import { listUnseenFailures } from '../../../src/search/campaign/unseen-failures.ts';
import { runStore, toScript } from '../../scenario/checks/scripted-store.ts';
import { createBucket, createFailure, createResult } from './results.ts';

const withData = (...data: string[]) => createFailure({ place: { data } });

it.each([
  { scenario: 'other' },
  { property: 'other' },
  { kind: 'other' },
  ...['route', 'service', 'peer', 'function'].map((key) => ({ place: { [key]: 'other' } })),
  { place: { data: ['other'] } },
])('a failure with %j is another one', (fields) => {
  const [saved, other] = [createFailure(), createFailure(fields)];
  const compare = (failure) => [
    overlaps(saved, failure),
    isCoveredBy(failure, [saved]),
    isSameFailure(saved, failure),
    isKnown([{ violations: [saved] }], failure.scenario, failure),
  ];
  expect(compare(createFailure({ signature: 'reworded' }))).toEqual([true, true, true, true]);
  expect(compare(other)).toEqual([false, false, false, false]);
  // Shrinking selects a failure by this text.
  expect(formatIdentity(other) === formatIdentity(saved)).toBe('scenario' in fields);
  expect(hasPlace(other)).toBe('place' in fields);
});

it('each piece of differing data needs a saved violation', () => {
  const both = withData('a', 'b');
  expect([overlaps(both, withData('b', 'c')), overlaps(both, withData('c'))]).toEqual([
    true,
    false,
  ]);
  expect(isCoveredBy(both, [withData('a')])).toBe(false);
  expect(isCoveredBy(both, [withData('a'), withData('b', 'c')])).toBe(true);
});

it.each([
  [{}, { isSecondary: true }, true],
  [{}, { isSecondary: true, kind: 'other' }, false],
  [{ isSecondary: true }, {}, false],
  [{ isSecondary: true }, { isSecondary: true, kind: 'other' }, true],
  [{ isSecondary: true }, { isSecondary: true, property: 'other' }, false],
])('a saved violation with %j covers one with %j: %s', (saved, found, expected) => {
  expect(isKnown([{ violations: [createFailure(saved)] }], 's', createFailure(found))).toBe(
    expected,
  );
});

it.each([
  ['a: Error', 'a: Error', true],
  ['a: Error', 'a: Error at line 5', true],
  ['a: Error at line 5', 'a: Error at line 5 from line 9', true],
  ['a: Error at line 5', 'a: Error at line 55', false],
  ['a: Error at line 5', 'a: Error', false],
  ['a', 'a: Error', false],
])('the signature "%s" of an earlier release covers "%s": %s', (stored, signature, expected) => {
  const failure = createFailure({ signature });
  expect([
    coversSignature(stored, signature),
    isKnown([{ signature: stored }], 's', failure),
    isSameFailure({ scenario: 's', signature: stored }, failure),
  ]).toEqual([expected, expected, expected]);
  expect(isSameFailure({ scenario: 'other', signature: stored }, failure)).toBe(false);
});

it.each([
  [{}, undefined, true],
  [{}, 'a', true],
  [{ protocol: 'redlock' }, undefined, false],
  [{ violations: [createFailure({ scenario: 'other' })] }, undefined, false],
  [{ bug: 'a' }, undefined, false],
  [{ bug: 'a' }, 'b', false],
  [{ bug: 'a+b' }, ['b', 'c'], true],
  [{ violations: undefined }, undefined, true],
  [{ violations: undefined }, 'a', false],
  [{ violations: undefined, bug: 'a+b' }, ['a', 'b'], true],
])('a known failure with %j applies to the bug %j: %s', (fields, bug, applies) => {
  const known = { protocol: 'raft', bug: null, violations: [createFailure()], ...fields };
  expect(selectKnown([known], { name: 's', protocol: 'raft', bug })).toEqual(
    applies ? [known] : [],
  );
});

describe('a run that violates two invariants and then linearizability', () => {
  const run = (properties = {}) => {
    const names = ['second', 'first'];
    const respond = ({ monitor, f }) => {
      if (names.length > 0) monitor.violate(names.shift());
      return f === 'read' ? { type: 'ok', value: null } : undefined;
    };
    const script = toScript('c1 write x 1', 'c2 read x');
    return runStore({ respond }, { ...script, liveness: 'none', runToEnd: true, properties });
  };
  const result = run();
  const failures = listFailures(result);

  it('lists the earliest first, and the others as secondary', () => {
    expect(failures.map(({ signature, isSecondary }) => [signature, isSecondary])).toEqual([
      ['second', undefined],
      ['first', true],
      [`linearizable: ${failures[2]!.kind} [read write]`, true],
    ]);
  });

  it('does not blame an expected violation for the later ones', () => {
    const listed = listViolationsByPriority(run({ second: 'violated' }));
    expect(listed.map(({ property, isSecondary }) => [property, isSecondary])).toEqual([
      ['first', undefined],
      ['linearizable', true],
      ['second', undefined],
    ]);
  });

  it.each([
    [[], ['second'], []],
    [['second'], ['first'], ['second']],
    [['first', 'linearizable'], ['second'], []],
    [['second', 'linearizable'], ['first'], ['linearizable', 'second']],
    [['second', 'first', 'linearizable'], [], ['first', 'linearizable', 'second']],
  ])('with %j known, counts as a failure of %j', (names, leading, known) => {
    const violations = failures
      .filter(({ property }) => names.includes(property))
      .map((failure) => ({ ...failure, scenario: 's' }));
    const tally = emptyTally();
    const report = { seed: '1', result, failures, marks: new Set(), divergence: null };
    addReport(tally, 's', report, [{ violations }]);
    const list = (buckets = {}) => listBuckets({ buckets }).map(({ property }) => property);
    expect([list(tally.buckets), list(tally.known)]).toEqual([leading, known]);
    expect([tally.failed, tally.passed]).toEqual([leading.length, 1 - leading.length]);
  });
});

it('an invariant has one failure for each identity that its monitor reports', () => {
  const identities = ['a', 'b', 'a'].map((route) => ({ kind: 'lost', place: { route } }));
  const respond = ({ monitor }): void => {
    for (const identity of identities) monitor.violate('first', { identity });
  };
  expect(listFailures(runStore({ respond }))).toMatchObject(identities.slice(0, 2));
});

it('a bucket keeps its shortest run, and the smallest seed of a tie', () => {
  const runs = [
    ['3', 20],
    ['10', 5],
    ['9', 5],
    ['11', 5],
  ];
  for (const order of [runs, runs.toReversed()]) {
    const buckets = {};
    for (const [seed, events] of order) addBucket(buckets, createBucket({ seed, events }));
    expect(Object.values(buckets)).toMatchObject([{ seed: '9', count: 4 }]);
  }
});

const toBuckets = (...kinds: string[]) =>
  Object.fromEntries(kinds.map((kind) => [kind, createBucket({ kind, signature: kind })]));

it.each([
  ['complete', ['s: a']],
  ['time', []],
])('a failure is gone only from a campaign that is %s', (ended, gone) => {
  const tally = {
    buckets: toBuckets('b', 'e'),
    known: toBuckets('c'),
    alsoViolated: toBuckets('d'),
  };
  expect(compareCampaigns({ buckets: toBuckets('a', 'b', 'c', 'd') }, { tally, ended })).toEqual({
    appeared: ['s: e'],
    ongoing: ['s: b'],
    gone,
  });
});

it('lists the known failures that no run had', () => {
  const known = ['a', 'b', 'c'].flatMap((kind) => [
    { protocol: 'toy', bug: null, entry: `old ${kind}`, signature: kind },
    { protocol: 'toy', bug: null, entry: kind, violations: [createFailure({ kind })] },
  ]);
  const tally = { known: toBuckets('a'), alsoViolated: toBuckets('c') };
  const unseen = listUnseenFailures(createResult({ plan: { known }, tally }));
  expect(unseen.map(({ entry }) => entry)).toEqual(['old b', 'b']);
});
