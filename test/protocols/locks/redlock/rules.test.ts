// The rules of RedLock at their boundaries. A run seldom lands on one.
import { describe, expect, it } from 'vitest';

import { RedLockRules } from '../../../../src/protocols/locks/redlock/client/rules.ts';

const CONFIG = {
  nodes: 5,
  ttlUs: 1_000_000,
  driftPpm: 10_000,
  driftConstUs: 2_000,
  alsoLocks: {},
  extend: 'auto',
  maxExtensions: 2,
  lockAtLeastUs: 300,
  newsWithinUs: 50_000,
};
/** The TTL without the margin for clock drift. */
const VALID_US = 988_000;

const createRules = (nowUs = 0, config = {}) =>
  new RedLockRules({ monotonicUs: () => nowUs }, { ...CONFIG, ...config }, null);

describe('a lock', () => {
  it('counts from the start of its attempt or extension, less the drift', () => {
    const rules = createRules(700);
    expect(rules.grantedUntilUs(rules.validityUs({ startUs: 500 }))).toBe(500 + VALID_US);
    expect(rules.extendedUntilUs(500)).toBe(500 + VALID_US);
    expect(rules.minHoldRemainingUs({ startUs: 500 })).toBe(100);
  });

  it.each([
    [VALID_US - 1, true],
    [VALID_US, false],
  ])('is granted, held and renewed after %i µs: %s', (nowUs, isValid) => {
    const rules = createRules(nowUs);
    const lock = { untilUs: VALID_US, over: false, extensions: 0 };
    expect([
      rules.isValid(rules.validityUs({ startUs: 0 })),
      rules.isHeld(lock),
      rules.startsRenewing(lock),
      rules.keepsAlive(lock),
    ]).toEqual([isValid, isValid, isValid, isValid]);
    expect(rules.isHeld({ ...lock, over: true })).toBe(false);
  });

  it.each([
    ['auto', 1, true, false],
    ['auto', 2, false, false],
    ['watchdog', 2, true, true],
  ])('with %s and %i extensions is extended: %s, and retried: %s', (extend, extensions, ...to) => {
    const [rules, lock] = [createRules(0, { extend }), { untilUs: 1, over: false, extensions }];
    expect([rules.keepsAlive(lock), rules.renewsAfterFailure(lock)]).toEqual(to);
    expect(rules.renewsAfterFailure({ ...lock, over: true })).toBe(false);
  });

  it('is released on every node, starting with those that granted it', () => {
    expect(createRules().releaseTargets({ acked: [3, 1] })).toEqual([3, 1, 0, 2, 4]);
  });

  it('is awaited until it has expired on a majority, or a notification is overdue', () => {
    const rules = createRules();
    expect(rules.freeUs({ replies: [90, 'OK', 100, 20, 9] })).toBe(20_000);
    expect([rules.maxWaitUs(20_000), rules.maxWaitUs(90_000)]).toEqual([21_000, 50_000]);
  });
});

it.each([
  [5, 3, 0, 0, 'won'],
  [5, 2, 1, 1, 'open'],
  [5, 2, 2, 1, 'lost'],
  [5, 0, 0, 3, 'lost'],
  [4, 3, 1, 0, 'won'],
  [4, 2, 1, 0, 'open'],
  [4, 2, 2, 0, 'lost'],
  [1, 1, 0, 0, 'won'],
])('of %i nodes, %i grant, %i refuse and %i are silent: %s', (nodes, yes, no, silent, result) => {
  const rules = createRules(0, { nodes });
  const ballot = { yes: new Array(yes), no: new Array(no), silent: new Array(silent) };
  expect([rules.isWon(ballot), rules.isExtended(ballot)]).toEqual([
    result === 'won',
    result === 'won',
  ]);
  expect(rules.isSettled(ballot, nodes)).toBe(result !== 'open');
  expect(rules.shouldContactNext(ballot)).toBe(result !== 'lost');
});
