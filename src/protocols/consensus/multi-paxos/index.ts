// Overview: Multi-Paxos as described in "Paxos Made Simple" (Lamport 2001). server.ts implements
// the proposer, acceptor and learner roles, and key-value-server.ts adds the client interface. The
// monitor in ghost/ checks the invariants with ghost state, which no server can see. bugs.ts holds
// the planted bugs.

import type { NodeProgram } from '../../../sim/index.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import { electionBoundUs } from '../../kit/election-timeout.ts';
import { validateStoreValue } from '../../kit/operation-values.ts';
import type {
  CampaignHints,
  CommitRule,
  ProtocolDefinition,
  RecoveryContext,
  Wait,
} from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import {
  CONSENSUS_METRICS,
  FOCUS_FAULTS,
  listClientRisks,
  STALE_READS_SKIPPED,
} from '../key-value/index.ts';
import { bugs, CORRECT } from './bugs.ts';
import { configTable, resolveConfig, type PaxosConfig } from './config.ts';
import { PaxosMonitor } from './ghost/monitor.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { asServer, findLeader, lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';
import { smallRuns, smallRunVariants } from './small-runs.ts';

/**
 * Number of round trips that a new leader gets to decide its open slots. Each includes an fsync,
 * and a heartbeat interval to detect message loss.
 */
const ROUNDS = 20;

/**
 * "If enough of the system is working properly" (Lamport 2001, §2.4), values must be chosen
 * regardless of the remaining servers.
 */
const quorumCommits: CommitRule<PaxosConfig> = {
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

/** Options that swarm testing varies, and the faults that are most likely to break each feature. */
const campaign: CampaignHints = {
  smallRuns,
  smallRunVariants,
  small: { sessions: false },
  elections: { mark: 'leader', timer: 'election', config: {} },
  variants: [
    [{}, {}, { reads: 'log' }],
    [{}, { requests: 'forward' }],
    [{}, {}, { sessionExpiry: '1s' }],
    [{}, { window: 2 }],
    [{}, { slotsPerMessage: 1 }],
    [{}, { electionTimeout: ['60ms', '120ms'], heartbeat: '20ms' }],
  ],
  focuses: [
    {
      name: 'ballots x partition x crash',
      config: { electionTimeout: ['60ms', '120ms'], heartbeat: '20ms' },
      kinds: FOCUS_FAULTS.elections,
    },
    {
      name: 'reads x pause',
      config: { reads: 'quorum' },
      kinds: FOCUS_FAULTS.reads,
    },
    {
      name: 'sync x power loss',
      config: {},
      kinds: FOCUS_FAULTS.durability,
    },
    { name: 'order of messages', config: {}, kinds: FOCUS_FAULTS.messageOrder },
  ],
};

/** Multi-Paxos with a replicated key-value store. */
export const multiPaxos: ProtocolDefinition<PaxosConfig, PaxosMonitor> = defineProtocol({
  name: 'multi-paxos',
  config: { options: configTable, resolve: resolveConfig },
  monitor: {
    create: (context) => new PaxosMonitor(context),
    onPhase: (monitor, phase) => {
      monitor.phase(phase);
    },
    onNodeChange: (monitor, node, change) => {
      if (change === 'crash') monitor.crashed(node);
    },
  },
  nodes: {
    classes: CORRECT,
    createServer: ({ env, config, servers, monitor }, classes) =>
      new classes.server(env, config, servers, monitor),
    createClient: (context, classes) => new classes.client(context),
    messageTypes,
    marks: ['leader', 'candidate', 'follower'],
  },
  workload: {
    operations: ['read', 'write', 'cas', 'append', 'delete', 'add'],
    validateValue: validateStoreValue,
    createFinalWrite: ({ generate }) => generate(['write', 'append', 'add']),
  },
  checks: {
    model: 'kv',
    invariants,
    witness: (monitor) => monitor.witness.verdict(),
    listRisks: (config) => listClientRisks(config, config.reads === 'leaderLocal'),
    listSkipped: ({ reads }) => (reads === 'leaderLocal' ? [STALE_READS_SKIPPED] : []),
  },
  liveness: {
    recovery,
    listPending: (monitor) => monitor.unfinished(),
    countBacklog: (monitor) => monitor.countBacklog(),
    quorumCore: {
      suffices: (_config, servers, core) =>
        servers.filter((id) => core.includes(id)).length > servers.length >> 1,
      // A server outside the core hears no leader, and each new ballot that it starts deposes the
      // leader.
      disturbed: () => true,
      commits: quorumCommits,
    },
  },
  metrics: { definitions: CONSENSUS_METRICS, measure: (monitor) => monitor.statistics.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane, markTexts },
  search: {
    campaign,
    monitorState: {
      ignored: ['#config', '#recovery', 'statistics'],
      learned: (monitor) => monitor.acknowledgedSlot(),
    },
  },
});

/**
 * Recovery takes one election, plus the time for a client to try each server until it finds the
 * leader.
 */
function recovery(config: PaxosConfig, { servers }: RecoveryContext): readonly Wait[] {
  return [
    wait('electionTimeout', electionBoundUs(config)),
    wait('attemptTimeout', config.attemptTimeoutUs, servers),
    wait('retryBackoff', config.retryBackoffUs, servers),
  ];
}
