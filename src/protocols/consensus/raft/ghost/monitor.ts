// Overview: Checks the Raft invariants with ghost state, which the servers cannot read and which
// survives their crashes. Each file checks one group of invariants incrementally.

import { aboutElection, aboutEntry } from '../../../kit/violation-subject.ts';
import type { Exemption } from '../../../kit/exemption.ts';
import { INNER_STATE, type NodeId } from '../../../../sim/index.ts';
import { fact, phrase } from '../../../../checker/index.ts';
import {
  ConsensusStatistics,
  KeyValueMachine,
  Witness,
  type ApplyResult,
  type ClientRequest,
  type StateMachine,
} from '../../key-value/index.ts';
import type {
  InjectedFaults,
  InvariantViolation,
  ReportViolation,
  RunPhase,
} from '../../../kit/protocol.ts';
import { allowsStaleReads, type RaftConfig } from '../config.ts';
import type { Entry } from '../entry.ts';
import type { Membership } from '../membership.ts';
import type { RaftMessage } from '../messages.ts';
import type { RaftObserver, RaftView } from '../observer.ts';
import type { Snapshot } from '../storage.ts';
import { Committed } from './committed.ts';
import { Elections } from './elections.ts';
import { FeatureExercise } from './feature-exercise.ts';
import { FeatureUse } from './feature-use.ts';
import { ViolationReporter } from './violation-reporter.ts';
import { Logs } from './logs.ts';
import { Memberships } from './memberships.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { Recovery } from './recovery.ts';
import { Replicas } from './replicas.ts';
import { Resources } from './resources.ts';
import { ShadowDisk } from './shadow-disk.ts';
import { RaftWaits } from './waits.ts';

/** Checks that a read reflects every write that was acknowledged before it arrived (Raft §8). */
class ReadFreshness {
  highest = 0;
  readonly #reporter: ViolationReporter;
  readonly #elections: Elections;
  /** False if the configuration allows stale reads, in which case they are not violations. */
  readonly #freshReads: boolean;
  #acknowledgedBy = -1;
  #acknowledgedTerm = 0;

  [INNER_STATE](): unknown {
    return [this.#acknowledgedBy, this.#acknowledgedTerm];
  }

  constructor(reporter: ViolationReporter, elections: Elections, freshReads: boolean) {
    this.#reporter = reporter;
    this.#elections = elections;
    this.#freshReads = freshReads;
  }

  acknowledged(node: RaftView, index: number): void {
    if (index <= this.highest) return;
    this.highest = index;
    this.#acknowledgedBy = node.id;
    this.#acknowledgedTerm = node.currentTerm;
  }

  readServed(node: RaftView, key: string, index: number, floor: number, leased: boolean): void {
    if (!this.#freshReads) return;
    if (index < floor)
      this.#reporter.violated(
        'reads-are-fresh',
        [node.id],
        aboutEntry(
          floor,
          fact`${this.#reporter.name(node.id)} served a stale read of ${key} from index ${index}; index ${floor} was acknowledged to a client before the read arrived.`,
        ),
        [
          fact`the latest acknowledgement came from ${this.#acknowledgedBy < 0 ? fact`no server` : this.#reporter.name(this.#acknowledgedBy)} in term ${this.#acknowledgedTerm}`,
          fact`${this.#reporter.name(node.id)} is ${phrase(node.role)} of term ${node.currentTerm}`,
        ],
      );
    if (leased && this.#elections.highestLeaderTerm > node.currentTerm)
      this.#reporter.violated(
        'lease-is-exclusive',
        [node.id],
        aboutElection(
          this.#elections.highestLeaderTerm,
          fact`${this.#reporter.name(node.id)} served a read of ${key} under its lease for term ${node.currentTerm}, but term ${this.#elections.highestLeaderTerm} already has a leader.`,
        ),
        [fact`no other leader may be elected while a lease is valid`],
      );
  }
}

/**
 * Observes all servers of a run and checks the invariants after every event. Each check takes
 * constant time: every entry is checked when it is appended, so (index, term) identifies a whole
 * log.
 */
export class RaftMonitor implements RaftObserver {
  readonly #reporter: ViolationReporter;
  /** Indexed by node id. */
  readonly #disks: ShadowDisk[] = [];
  readonly #elections: Elections;
  readonly #committed: Committed;
  readonly #logs: Logs;
  readonly #acknowledgements: Acknowledgements;
  readonly #replicas: Replicas;
  readonly #memberships: Memberships;
  readonly #readFreshness: ReadFreshness;
  readonly #resources: Resources;
  readonly #recovery: Recovery;
  /** The highest index that each server has acknowledged, by node id. */
  readonly #matchIndexes: number[] = [];
  /** Receives the clients' requests and outcomes. */
  readonly witness: Witness;
  readonly statistics: ConsensusStatistics = new ConsensusStatistics();
  readonly features: FeatureUse;
  readonly waits: RaftWaits;
  exercise: FeatureExercise | null = null;
  hasChangedRules = false;
  readonly #servers: readonly NodeId[];
  readonly #config: RaftConfig;

  /** Omits the recovery checks, which start only after all faults are healed. */
  [INNER_STATE](): unknown {
    return [
      this.#disks,
      this.#elections,
      this.#committed,
      this.#logs,
      this.#acknowledgements,
      this.#replicas,
      this.#memberships,
      this.#readFreshness,
      this.#resources,
      this.witness,
    ];
  }

  /** `reference` must be a fresh state machine of the type that the servers run. */
  constructor(
    servers: readonly NodeId[],
    config: RaftConfig,
    initial: Membership,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
    nowUs: () => number,
    reference: StateMachine = new KeyValueMachine(config.sessionExpiryUs),
    injected?: InjectedFaults,
  ) {
    this.#servers = servers;
    this.#config = config;
    this.features = new FeatureUse(config, initial, nowUs);
    for (const id of servers) this.#disks[id] = new ShadowDisk();
    this.#reporter = new ViolationReporter(report, nameOf, (command) =>
      reference.describe(command),
    );
    this.#elections = new Elections(this.#reporter, this.#disks);
    this.#committed = new Committed(this.#reporter, this.#disks, this.#elections);
    this.#logs = new Logs(this.#reporter, this.#committed);
    this.#acknowledgements = new Acknowledgements(this.#reporter, this.#disks);
    const freshReads = !allowsStaleReads(config);
    this.witness = new Witness(this.#reporter, freshReads);
    this.#replicas = new Replicas(this.#reporter, reference, initial, this.witness);
    this.#memberships = new Memberships(this.#reporter, initial);
    this.#readFreshness = new ReadFreshness(this.#reporter, this.#elections, freshReads);
    this.#resources = new Resources(this.#reporter, config);
    this.#recovery = new Recovery(this.#reporter, config, nowUs, injected);
    this.waits = new RaftWaits({ report, nameOf }, config, this.#recovery.cluster);
  }

  /** Adds the safety checks that replace the mechanism checks when a user changes the rules. */
  expectChangedRules(): void {
    this.#committed.checksRivals = true;
    this.hasChangedRules = true;
  }

  beginExercise(): FeatureExercise {
    this.exercise = new FeatureExercise(
      this.#servers,
      this.#config,
      this.#recovery.cluster,
      this.features,
    );
    return this.exercise;
  }

  /** Returns the conditions that have not converged since the faults were healed. */
  unfinished(): readonly InvariantViolation[] {
    const pending = this.exercise?.listPending() ?? [];
    return pending.length > 0 ? pending : this.#recovery.unfinished();
  }

  countBacklog(): number {
    return this.#recovery.cluster.countBacklog() + (this.exercise?.countSteps() ?? 0);
  }

  /** Returns the reason why correct code may violate this property in this run, or null. */
  findExemption(property: string): Exemption | null {
    return this.#recovery.findExemption(property);
  }

  phase(phase: RunPhase): void {
    this.#recovery.phase(phase);
  }

  redirected(client: NodeId, leader: NodeId): void {
    this.waits.redirected(client, leader);
  }

  crashed(id: NodeId): void {
    this.#recovery.cluster.crashed(id);
    this.statistics.crashed(id);
  }

  started(node: RaftView, snapshot: Snapshot | null, stateHash: number, usedDisk: boolean): void {
    const disk = this.#disks[node.id]!;
    if (!usedDisk && disk.term + disk.lastIndex > 0) disk.wipe();
    this.#acknowledgements.restarted(node, usedDisk);
    disk.restarted(node.log);
    this.#committed.restarted(node);
    this.#memberships.reset(node, snapshot?.membership ?? null);
    this.#replicas.resumed(node, stateHash, fact`restarted`);
    this.#resources.started(node);
    this.#recovery.cluster.started(node);
    this.statistics.started(node.id);
  }

  sending(node: RaftView, to: NodeId, message: RaftMessage): void {
    this.#committed.checkMonotonic(node);
    this.#checkOrdering(node);
    this.#recovery.sending(node, to, message);
    this.features.sending(node, to, message);
    const { type } = message;
    if (this.#isReplication(node.id, message)) this.statistics.replicationSent();
    switch (type) {
      case 'AppendEntries':
        this.#acknowledgements.checkTerm(node, type, message.term);
        this.#elections.leaderSent(node, message);
        this.#memberships.leaderSent(node);
        this.#resources.appendSent(node, to, message);
        break;
      case 'AppendEntriesReply':
        this.#acknowledgements.checkTerm(node, type, message.term);
        this.#acknowledgements.appendAcknowledged(node, to, message);
        break;
      case 'RequestVote':
        this.#acknowledgements.checkTerm(node, type, message.term);
        this.#elections.voteRequested(node, message);
        break;
      case 'RequestVoteReply':
        this.#acknowledgements.checkTerm(node, type, message.term);
        this.#elections.voteSent(node, to, message);
        break;
      case 'InstallSnapshot':
        this.#acknowledgements.checkTerm(node, type, message.term);
        this.#elections.leaderSent(node, message);
        break;
      case 'InstallSnapshotReply':
        this.#acknowledgements.checkTerm(node, type, message.term);
        this.#acknowledgements.snapshotAcknowledged(node, to, message);
        break;
      case 'RequestPreVote':
      case 'RequestPreVoteReply':
      case 'TimeoutNow':
      case 'ReadIndexRequest':
      case 'ReadIndexReply':
        this.#acknowledgements.checkTerm(node, type, message.term);
        break;
      case 'ForwardRequest':
      case 'ForwardReply':
      case 'ClientRequest':
      case 'ClientReply':
      case 'TransferLeadership':
      case 'ChangeMembership':
      case 'LeaveJoint':
        break;
    }
  }

  /** Returns true for a message that carries, acknowledges or rejects entries. A heartbeat does not. */
  #isReplication(from: NodeId, message: RaftMessage): boolean {
    if (message.type === 'AppendEntries') return message.entries.length > 0;
    if (message.type !== 'AppendEntriesReply') return false;
    if (message.matchIndex <= (this.#matchIndexes[from] ?? 0)) return !message.success;
    this.#matchIndexes[from] = message.matchIndex;
    return true;
  }

  /** Checks that compactedIndex <= lastApplied <= commitIndex <= lastIndex. */
  #checkOrdering(node: RaftView): void {
    const { log, lastApplied, commitIndex } = node;
    if (
      log.compactedIndex <= lastApplied &&
      lastApplied <= commitIndex &&
      commitIndex <= log.lastIndex
    )
      return;
    this.#reporter.violated(
      'state-ordering',
      [node.id],
      aboutEntry(
        commitIndex,
        fact`${this.#reporter.name(node.id)} has inconsistent indexes: applied ${lastApplied}, committed ${commitIndex}, log ${log.compactedIndex + 1}..${log.lastIndex}.`,
      ),
      [fact`the required order is compacted <= applied <= committed <= last index`],
    );
  }

  becameLeader(node: RaftView): void {
    this.#memberships.checkInForce(node);
    this.#elections.becameLeader(node);
    this.#committed.becameLeader(node);
    this.#recovery.becameLeader(node);
    this.statistics.elected();
    this.features.becameLeader(node);
  }

  quorumLost(): void {
    this.features.reached.add('step-down without a quorum');
  }

  voteRequestIgnored(): void {
    this.features.reached.add('ignored vote request');
  }

  appended(node: RaftView, entry: Entry, prevTerm: number): void {
    this.#logs.appended(node, entry, prevTerm);
    this.#memberships.appended(node, entry);
    this.#resources.appended(node, entry);
    this.features.appended(node, entry);
  }

  truncating(node: RaftView, fromIndex: number): void {
    this.#logs.truncating(node, fromIndex);
    this.#memberships.truncating(node, fromIndex);
  }

  commitAdvanced(node: RaftView, from: number, counted: boolean): void {
    if (counted) this.#memberships.checkInForce(node);
    this.#committed.advanced(node, from, counted);
    this.#resources.advanced(node);
  }

  applied(node: RaftView, entry: Entry, result: ApplyResult, stateHash: number): void {
    this.#replicas.applied(node, entry, result, stateHash);
    this.statistics.applied(entry.index);
    this.features.applied(node, entry, result);
  }

  matchAdvanced(node: RaftView, peer: NodeId, matchIndex: number, session: number): void {
    this.#acknowledgements.matchAdvanced(node, peer, matchIndex, session);
  }

  backtracked(node: RaftView, peer: NodeId, nextIndex: number, matchIndex: number): void {
    this.#acknowledgements.backtracked(node, peer, nextIndex, matchIndex);
  }

  snapshotTaken(node: RaftView, snapshot: Snapshot): void {
    this.#replicas.snapshotTaken(node, snapshot);
    this.#resources.snapshotTaken(node, snapshot.lastIncludedIndex);
  }

  snapshotInstalled(
    node: RaftView,
    snapshot: Snapshot,
    stateHash: number,
    commitBefore: number,
  ): void {
    const { lastIncludedIndex, lastIncludedTerm } = snapshot;
    const suffixUpTo = this.#disks[node.id]!.suffixAfter(lastIncludedIndex, lastIncludedTerm);
    this.#replicas.snapshotInstalled(node, snapshot, commitBefore, suffixUpTo);
    this.#replicas.resumed(node, stateHash, fact`installed a snapshot`);
    this.#committed.restarted(node);
    this.#memberships.reset(node, snapshot.membership);
    this.features.reached.add('installed snapshot');
  }

  proposed(entry: Entry, request: ClientRequest): void {
    this.witness.proposed(entry, request);
    this.statistics.proposed(entry.index);
  }

  acknowledgedIndex(): number {
    return this.#readFreshness.highest;
  }

  acknowledged(node: RaftView, index: number, entry: Entry | null): void {
    if (entry !== null) {
      this.#committed.acknowledged(node, entry);
      this.statistics.acknowledged(index);
    }
    this.#readFreshness.acknowledged(node, index);
  }

  readServed(node: RaftView, key: string, index: number, floor: number, leased: boolean): void {
    this.#readFreshness.readServed(node, key, index, floor, leased);
    this.features.readServed(node, leased);
  }

  wroteHardState(id: NodeId, term: number, votedFor: NodeId | null): void {
    if (this.#recovery.cluster.running[id]?.inert === true)
      this.#reporter.violated(
        'recovery-is-faithful',
        [id],
        aboutElection(
          term,
          fact`${this.#reporter.name(id)} saved term ${term} after it lost its disk, so its next restart will treat the disk as intact.`,
        ),
        [],
      );
    this.#disks[id]!.wroteState(term, votedFor);
  }

  wroteEntry(id: NodeId, entry: Entry): void {
    this.#disks[id]!.wroteEntry(entry);
    this.features.wrote(this.#recovery.cluster.countSyncs(id));
  }

  wroteTruncation(id: NodeId, fromIndex: number): void {
    this.#disks[id]!.wroteTruncation(fromIndex);
  }

  wroteSnapshot(id: NodeId, snapshot: Snapshot, keepsSuffix: boolean): void {
    this.#disks[id]!.wroteSnapshot(snapshot.lastIncludedIndex, keepsSuffix);
  }

  syncIssued(id: NodeId): void {
    this.#disks[id]!.syncIssued();
    this.#recovery.cluster.syncIssued(id);
    if (this.#recovery.cluster.countSyncs(id) > 1) this.features.reached.add('concurrent fsync');
  }

  syncDone(id: NodeId): void {
    this.#disks[id]!.syncDone();
    this.#recovery.cluster.syncDone(id);
  }
}
