import type { NodeProgram } from '../../../sim/engine/env.ts';
import { electionBoundUs } from '../../kit/election-timeout.ts';
import type { CommitRule } from '../../kit/protocol.ts';
import type { PaxosConfig } from './config.ts';
import { findLeader, asServer } from './view.ts';

/**
 * Number of round trips that a new leader gets to decide its open slots. Each includes an fsync,
 * and a heartbeat interval to detect message loss.
 */
const ROUNDS = 20;

/**
 * "If enough of the system is working properly" (Lamport 2001, §2.4), values must be chosen
 * regardless of the remaining servers.
 */
export const quorumCommits: CommitRule<PaxosConfig> = {
  boundUs: (config, messageUs, syncUs) =>
    electionBoundUs(config) + ROUNDS * (2 * messageUs + syncUs + config.heartbeatUs),

  excuse: (config, messageUs, syncUs) => {
    // The candidate syncs its own promise before it sends Prepare, and each acceptor syncs before
    // it replies.
    const ballotUs = 2 * (messageUs + syncUs);
    return ballotUs < config.electionTimeoutMinUs
      ? null
      : `phase 1 can take ${ballotUs / 1_000} ms with this network and disk latency, which reaches the election timeout`;
  },

  takesPart: (program) => !asServer(program).inert,

  progress: (programs: readonly NodeProgram[]) => {
    const servers = programs.map(asServer);
    const leader = findLeader(servers);
    return {
      reached: Math.max(0, ...servers.map(({ chosenUpTo }) => chosenUpTo)),
      open: leader === null || leader.openSlots > 0,
    };
  },
};
