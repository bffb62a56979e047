import { isMember, isVoter } from './membership.ts';
import type { RaftView } from './observer.ts';

/** A server that its own membership does not list as a voter is no ordinary follower. */
export function formatRole(raft: RaftView): string {
  if (raft.inert) return 'inert';
  if (raft.role === 'leader' || isVoter(raft.membership, raft.id)) return raft.role;
  return isMember(raft.membership, raft.id) ? 'learner' : 'removed';
}
