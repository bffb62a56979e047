import type { NodeProgram } from '../../../sim/engine/env.ts';
import { electionBoundUs } from '../../kit/election-timeout.ts';
import type { CommitRule } from '../../kit/protocol.ts';
import type { PaxosConfig } from './config.ts';
import { leaderOf, serverOf } from './view.ts';

/** Round trips, each with a sync and a heartbeat to notice a loss, in which a new leader decides what is open. */
const ROUNDS = 20;

/** "If enough of the system is working properly" (Lamport 2001, §2.4), whatever becomes of the rest: values are chosen. */
export const quorumCommits: CommitRule<PaxosConfig> = {
  boundUs: (config, messageUs, syncUs) =>
    electionBoundUs(config) + ROUNDS * (2 * messageUs + syncUs + config.heartbeatUs),

  excuse: (config, messageUs, syncUs) => {
    // A candidate syncs its promise, asks, and the acceptor syncs before it answers.
    const ballotUs = 2 * (messageUs + syncUs);
    return ballotUs < config.electionTimeoutMinUs
      ? null
      : `phase 1 may take ${ballotUs / 1_000} ms on this network and these disks, and the election timeout may be over by then`;
  },

  takesPart: (program) => !serverOf(program).inert,

  progress: (programs: readonly NodeProgram[]) => {
    const servers = programs.map(serverOf);
    const leader = leaderOf(servers);
    return {
      reached: Math.max(0, ...servers.map(({ chosenUpTo }) => chosenUpTo)),
      open: leader === null || leader.openSlots > 0,
    };
  },
};
