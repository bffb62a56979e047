import { fc, test } from '@fast-check/vitest';
import { describe, expect, it } from 'vitest';

import { Membership } from '../../../../src/protocols/messaging/queue/broker/membership.ts';

const MEMBER_US = 1_000;

describe('the membership of a consumer group', () => {
  it('assigns all queues to a single member', () => {
    const members = new Membership(3, MEMBER_US);
    members.heard(7, [], 0);
    expect(members.queuesOf(7, false)).toEqual([0, 1, 2]);
  });

  it('removes an unresponsive member and reassigns its queues', () => {
    const members = new Membership(2, MEMBER_US);
    members.heard(1, [0], 0);
    members.heard(2, [1], 0);
    members.heard(2, [1], MEMBER_US + 1);
    expect(members.queuesOf(2, false)).toEqual([0, 1]);
  });

  it('in ordered mode, moves a queue only after its owner has released it', () => {
    const members = new Membership(2, MEMBER_US);
    members.heard(1, [0, 1], 0);
    members.heard(2, [], 1);
    expect(members.queuesOf(2, true)).toEqual([]);
    expect(members.queuesOf(1, true)).toEqual([0]);
    members.heard(1, [0], 2);
    expect(members.queuesOf(2, true)).toEqual([1]);
  });

  it('in unordered mode, moves a queue immediately', () => {
    const members = new Membership(2, MEMBER_US);
    members.heard(1, [0, 1], 0);
    members.heard(2, [], 1);
    expect(members.queuesOf(2, false)).toEqual([1]);
  });

  test.prop([fc.integer({ min: 1, max: 9 }), fc.uniqueArray(fc.nat(20), { minLength: 1 })])(
    'assigns each queue to exactly one member, with counts that differ by at most one',
    (queueCount, nodes) => {
      const members = new Membership(queueCount, MEMBER_US);
      for (const node of nodes) members.heard(node, [], 0);
      const shares = nodes.map((node) => members.queuesOf(node, false));
      const all = shares.flat().sort((a, b) => a - b);
      expect(all).toEqual(Array.from({ length: queueCount }, (_, queue) => queue));
      const sizes = shares.map(({ length }) => length);
      expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
    },
  );
});
