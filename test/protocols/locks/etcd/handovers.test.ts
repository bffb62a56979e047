import { beforeEach, expect, it } from 'vitest';

import { Handovers } from '../../../../src/protocols/locks/etcd/handovers.ts';
import type { KeyValue } from '../../../../src/protocols/locks/etcd/store.ts';
import { matchMessage } from '../../../message.ts';

const LOCK_DELAY_US = 1_000_000;
let violations: string[];
let handovers: Handovers;
/** The true time. Server 0 follows it, and server 1 is ahead by `gainedUs`. */
let nowUs: number;
let gainedUs: number;

beforeEach(() => {
  violations = [];
  [nowUs, gainedUs] = [5_000_000, 0];
  handovers = new Handovers(
    LOCK_DELAY_US,
    (id) => `c${id}`,
    ({ invariant, sentence }) => violations.push(`${invariant}: ${sentence}`),
  );
  handovers.registerClock(0, () => nowUs);
  handovers.registerClock(1, () => nowUs + gainedUs);
});

/** Ends the hold of `lock/x/1` at revision 10. */
function end(released: boolean): void {
  const key: KeyValue = {
    key: 'lock/x/1',
    value: '',
    createRevision: 2,
    modRevision: 2,
    version: 1,
    lease: 1,
  };
  handovers.ended({ key, atUs: nowUs, revision: 10, released });
}

function grantAfter(us: number, path = 'lock/x/2', revision = 3): void {
  nowUs += us;
  const key = path.split('/')[1]!;
  handovers.granted(
    { id: `${path}@${revision}`, key, client: 2, token: null },
    path,
    revision,
    nowUs,
  );
}

it('reports an expired lock that is acquired within the lock-delay', () => {
  end(false);
  grantAfter(999_900);
  expect(violations).toEqual([
    matchMessage('lock-delay', 'c2', 'x', 'lock/x/2', '999.9', 'lock/x/1'),
  ]);
});

it('accepts a grant after the lock-delay or after a release', () => {
  end(false);
  grantAfter(LOCK_DELAY_US);
  end(true);
  grantAfter(1);
  expect(violations).toEqual([]);
});

it('ignores other locks and the expired key itself', () => {
  end(false);
  grantAfter(1, 'lock/y/2');
  grantAfter(1, 'lock/x/1');
  expect(violations).toEqual([]);
});

it("accepts a grant once the lock-delay has passed on any server's clock", () => {
  end(false);
  gainedUs = 200_000;
  grantAfter(800_000);
  expect(violations).toEqual([]);
});

it('measures the wait only for clients that were queued when the hold ended', () => {
  end(true);
  grantAfter(30_000, 'lock/x/2', 10);
  end(true);
  grantAfter(70_000, 'lock/x/3', 11);
  expect(handovers.longestUs).toBe(30_000);
});

it('counts an ongoing wait only while a client is waiting and the lock is free', () => {
  end(true);
  expect(handovers.longestByUs(nowUs + 40_000, () => true)).toBe(40_000);
  expect(handovers.longestByUs(nowUs + 40_000, () => false)).toBe(0);
  grantAfter(30_000, 'lock/x/2', 10);
  expect(handovers.longestByUs(nowUs + 40_000, () => true)).toBe(30_000);
});
