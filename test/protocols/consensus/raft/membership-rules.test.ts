// The rules that keep the majorities of successive memberships overlapping.
import { describe, expect, it, vi } from 'vitest';

import { createEntries } from './manual-cluster.ts';
import { accepted, append, createSingleServer, elect } from './message-builders.ts';

const ALL = [0, 1, 2, 3, 4];

describe('a follower', () => {
  const createFollower = () => {
    const server = createSingleServer(5);
    const [first, second] = createEntries([1, 1]);
    const membership = { voters: [0, 1, 2, 3], outgoing: null, learners: [] };
    server.step(1, append({ entries: [first, { ...second, command: null, membership }] }));
    return server;
  };

  it('uses an uncommitted membership, also after a restart', () => {
    const server = createFollower();
    expect(server.raft.membership.voters).toEqual([0, 1, 2, 3]);
    server.powerLoss();
    expect(server.raft.membership.voters).toEqual([0, 1, 2, 3]);
  });

  it('returns to the previous membership if that entry is truncated', () => {
    const server = createFollower();
    server.step(2, append({ term: 2, leaderId: 2, entries: createEntries([1, 2]) }));
    expect(server.raft.membership.voters).toEqual(ALL);
  });

  it('proposes no change', () => {
    const server = createFollower();
    expect([server.raft.changeMembership([0, 1, 2], []), server.raft.leaveJoint()]).not.toContain(
      null,
    );
    expect(server.terms()).toEqual([1, 1]);
  });
});

describe('a leader', () => {
  function createLeader(config: Record<string, unknown>) {
    const server = createSingleServer(5, config);
    elect(server, 2);
    const { raft } = server;
    /** The followers confirm the whole log. */
    const confirm = (...followers: number[]): void => {
      server.sync();
      for (const id of followers) {
        const { session } = raft.progress[id]!;
        server.step(id, accepted(append({ session }), { matchIndex: raft.log.lastIndex }));
      }
    };
    const change = (...voters: number[]): boolean => raft.changeMembership(voters, []) === null;
    return { raft, confirm, change };
  }

  it('changes one voter at a time, once its term and the last change are committed', () => {
    const { confirm, change } = createLeader({ membershipChange: 'single' });
    expect(change(0, 1, 2, 3)).toBe(false);
    confirm(1, 2);
    expect([change(0, 1, 2), change(0, 1, 2, 3), change(0, 1, 2)]).toEqual([false, true, false]);
    confirm(1);
    expect(change(0, 1, 2)).toBe(false);
    confirm(2);
    expect(change(0, 1, 2)).toBe(true);
  });

  it('leaves a joint phase only after both majorities have committed it', () => {
    const { raft, confirm, change } = createLeader({ membershipChange: 'joint', autoLeave: false });
    const leave = (): boolean => raft.leaveJoint() === null;
    confirm(1, 2);
    expect([leave(), change(), change(0, 1)]).toEqual([false, false, true]);
    confirm(2, 3);
    expect(leave()).toBe(false);
    confirm(1);
    expect([change(0, 1, 2), leave()]).toEqual([false, true]);
    expect(raft.membership).toMatchObject({ voters: [0, 1], outgoing: null });
  });

  it('leaves a joint phase only after a commit in its own term', () => {
    const { raft, confirm, change } = createLeader({ membershipChange: 'joint', autoLeave: false });
    confirm(1, 2);
    change(0, 1);
    confirm(1, 2);
    const rule = vi.spyOn(raft, 'committedInOwnTerm').mockReturnValue(false);
    expect(raft.leaveJoint()).not.toBeNull();
    rule.mockRestore();
    expect(raft.leaveJoint()).toBeNull();
  });

  it('does not commit a joint phase with the new majority alone', () => {
    const { raft, confirm, change } = createLeader({ membershipChange: 'joint' });
    confirm(1, 2);
    change(0, 1);
    confirm(1);
    expect([raft.commitIndex, raft.log.lastIndex]).toEqual([1, 2]);
  });
});
