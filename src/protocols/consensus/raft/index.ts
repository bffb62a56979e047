// Overview: Raft, following Ongaro and Ousterhout (2014) and Ongaro's dissertation. raft.ts is the
// consensus core, which does no I/O of its own; key-value-replica.ts and service-replica.ts build
// on it, and storage.ts is its segmented log. The monitor in ghost/ checks the invariants with
// ghost state, which no server can see. Each planted bug in bugs/ is a subclass that overrides one
// rule.

import type { NodeProgram } from '../../../sim/index.ts';
import { electionBoundUs } from '../../kit/election-timeout.ts';
import { excuseWith } from '../../kit/exemption.ts';
import { noNeedlessWait } from '../../kit/needless-waits.ts';
import { validateStoreValue } from '../../kit/operation-values.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { CommitRule, ProtocolDefinition, RecoveryContext, Wait } from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import { CONSENSUS_METRICS, STALE_READS_SKIPPED } from '../key-value/index.ts';
import { bugs } from './bugs.ts';
import { combine, findConflict } from './bugs/combine.ts';
import { campaign } from './campaign.ts';
import { listRisks } from './risks.ts';
import { allowsStaleReads, configTable, type RaftConfig } from './config.ts';
import { RaftMonitor } from './ghost/monitor.ts';
import { goals } from './ghost/feature-use.ts';
import { idleState } from './idle-state.ts';
import { exercisedInvariants, invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { serversInSteps } from './membership-steps.ts';
import { CORRECT, RaftNode, initialMembership } from './node.ts';
import { resolveConfig } from './parse-config.ts';
import { STEP_MARKS } from './step-marks.ts';
import { lane, asRaft, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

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
const quorumCommits: CommitRule<RaftConfig> = {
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

/** Raft with a replicated key-value store. */
export const raft: ProtocolDefinition<RaftConfig, RaftMonitor> = defineProtocol({
  name: 'raft',
  config: {
    options: configTable,
    resolve: resolveConfig,
    serverKeys: { reconfigure: serversInSteps },
  },
  monitor: {
    create: ({ servers, config, nameOf, report, nowUs, injected }) =>
      new RaftMonitor(
        servers,
        config,
        initialMembership(servers, config),
        nameOf,
        report,
        nowUs,
        undefined,
        injected,
      ),
    observe: (monitor, run) => monitor.waits.observe(run),
    onEvent: (monitor) => {
      monitor.waits.endEvent();
    },
    onPhase: (monitor, phase) => {
      monitor.phase(phase);
    },
    onNodeChange: (monitor, node, change) => {
      if (change !== 'crash') return;
      monitor.crashed(node);
      monitor.waits.interrupted(node);
    },
  },
  nodes: {
    classes: CORRECT,
    createServer: ({ env, config, servers, monitor, markOnDemand }, classes) =>
      new RaftNode(env, config, servers, monitor, classes.core, markOnDemand),
    createClient: (context, classes) => new classes.client(context),
    messageTypes,
    marks: ['leader', 'candidate', 'preCandidate', 'follower'],
    onDemandMarks: STEP_MARKS,
  },
  workload: {
    operations: ['read', 'write', 'cas', 'append', 'delete', 'add'],
    validateValue: validateStoreValue,
    // A session must last from its registration to the write.
    createFinalWrite: ({ config: { sessionExpiryUs }, roundTripUs, generate }) =>
      sessionExpiryUs > 0 && sessionExpiryUs < 2 * roundTripUs
        ? null
        : generate(['write', 'append', 'add', 'cas', 'delete']),
  },
  checks: {
    model: 'kv',
    invariants: [...invariants, noNeedlessWait, ...exercisedInvariants],
    witness: (monitor) => monitor.witness.verdict(),
    listRisks,
    findExemption: excuseWith((monitor, property) => monitor.findExemption(property)),
    listSkipped: (config, { exercise }) => [
      ...(allowsStaleReads(config) ? [STALE_READS_SKIPPED] : []),
      ...exercisedInvariants
        .filter(({ name }) => exercise?.invariants.has(name) !== true)
        .map(({ name }) => ({
          property: name,
          reason: 'its feature was off, or was not exercised after the heal',
        })),
    ],
  },
  metrics: { definitions: CONSENSUS_METRICS, measure: (monitor) => monitor.statistics.measure() },
  liveness: {
    recovery,
    listPending: (monitor) => monitor.unfinished(),
    countBacklog: (monitor) => monitor.countBacklog(),
    exerciseFeatures(monitor, { programs }) {
      const exercise = monitor.beginExercise();
      if (exercise.countSteps() === 0) return;
      for (const program of programs)
        if (program instanceof RaftNode) program.operator.follow(exercise);
    },
    idleState,
    quorumCore: {
      suffices: ({ voters }, servers, core) =>
        servers.slice(0, voters).filter((id) => core.includes(id)).length > voters >> 1,
      excuse: ({ reconfigureEveryUs, reconfigure, stickyLeader, preVote, checkQuorum }) => {
        if (reconfigureEveryUs > 0)
          return 'the operator (reconfigureEvery) may move the quorum to servers outside the core';
        if (reconfigure.length > 0)
          return 'the operator (reconfigure) may move the quorum to servers outside the core';
        // Such a leader is never deposed, because it never detects that it has lost its quorum
        // (dissertation §6.2).
        if ((stickyLeader || preVote) && !checkQuorum)
          return 'a leader outside the core can keep servers in the core from voting (stickyLeader or preVote without checkQuorum)';
        return null;
      },
      // A server outside the core hears no leader and deposes each one with a higher term. Pre-vote
      // prevents that (dissertation §9.6).
      disturbed: ({ preVote }) => !preVote,
      commits: quorumCommits,
    },
  },
  bugs: { planted: bugs, findConflict, combine },
  report: { view, createLaneReader: lane, markTexts },
  search: {
    campaign,
    // A lease assumes that the leader's clock drifts by at most `clockDriftPpm` (Raft thesis §6.4.1).
    goals,
    states: {
      server: asRaft,
      monitor: (monitor) => monitor,
      learned: (monitor) => monitor.acknowledgedIndex(),
      decides: ({ transferEveryUs, reconfigureEveryUs, reconfigure }: RaftConfig) =>
        transferEveryUs === 0 && reconfigureEveryUs === 0 && reconfigure.length === 0,
      ignored: ['port', 'config', 'observer', 'steps'],
      // These fields hold immutable objects: log entries and memberships.
      constants: ['membership', 'voters'],
    },
  },
});

/** The consensus core, exported for services other than the key-value store. */
export { describeElectionTimer } from './campaign.ts';
export { replicaLane } from './view.ts';
export {
  ServiceMachine,
  ServiceReplica,
  type Logged,
  type ReplicaListener,
  type Service,
} from './service-replica.ts';
export type { Entry } from './entry.ts';
export type { RaftConfig } from './config.ts';
export type { PeerMessage } from './messages.ts';
export { RaftMonitor, initialMembership, invariants as coreInvariants };

/**
 * Recovery takes one election, plus the time for a client to try each server until it finds the
 * leader.
 */
function recovery(config: RaftConfig, { servers }: RecoveryContext): readonly Wait[] {
  return [
    wait('electionTimeout', electionBoundUs(config)),
    wait('attemptTimeout', config.attemptTimeoutUs, servers),
    wait('retryBackoff', config.retryBackoffUs, servers),
    wait('batch', config.batchUs, 2),
  ];
}

/**
 * Returns the time that a Raft-based service may need to elect a leader before it can serve
 * requests.
 */
export function electionWait(config: RaftConfig): Wait {
  return wait('electionTimeout', electionBoundUs(config));
}
