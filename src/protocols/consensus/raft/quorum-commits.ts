import type { NodeProgram } from '../../../sim/engine/env.ts';
import { electionBoundUs } from '../../kit/election-timeout.ts';
import type { CommitRule } from '../../kit/protocol.ts';
import type { RaftConfig } from './config.ts';
import { asRaft } from './view.ts';

/**
 * Number of round trips that a new leader gets to bring a quorum up to date. Each includes an
 * fsync, and a heartbeat interval to detect message loss.
 */
const ROUNDS = 20;

/**
 * "As long as any majority of the servers is operational and can communicate" (Raft §2), it must
 * elect a leader and commit that leader's log, including its no-op, regardless of the other
 * servers.
 */
export const quorumCommits: CommitRule<RaftConfig> = {
  boundUs: (config, messageUs, syncUs) =>
    electionBoundUs(config) + ROUNDS * (2 * messageUs + syncUs + config.heartbeatUs),

  excuse: (config, messageUs, syncUs) => {
    // The candidate syncs its own vote before it sends RequestVote, and each voter syncs before it
    // replies.
    const electionUs = 2 * (messageUs + syncUs);
    if (electionUs >= config.electionTimeoutMinUs)
      return `an election can take ${electionUs / 1_000} ms with this network and disk latency, which reaches the election timeout`;
    if (config.backtracking === 'slow')
      return 'with backtracking: slow, a leader needs one round trip for each entry in which the logs differ';
    if (config.transferEveryUs > 0)
      return 'the operator (transferEvery) may repeatedly transfer leadership to a partitioned server';
    return null;
  },

  takesPart: (program) => !asRaft(program).inert,

  progress: (programs: readonly NodeProgram[]) => {
    const servers = programs.map(asRaft);
    const leads = servers.filter(({ role }) => role === 'leader');
    const leader = leads.reduce<(typeof leads)[number] | null>(
      (best, one) => (best === null || one.currentTerm > best.currentTerm ? one : best),
      null,
    );
    return {
      reached: Math.max(0, ...servers.map(({ commitIndex }) => commitIndex)),
      open: leader === null || leader.commitIndex < leader.log.lastIndex,
    };
  },
};
