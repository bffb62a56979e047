import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { Exemption } from '../../kit/exemption.ts';
import type { Message, NodeId } from '../../../sim/index.ts';
import { addUnique, getOrCreate, removeItem } from '../../../util/index.ts';
import { fact, phrase, type Fact } from '../../../checker/index.ts';
import { createViolation, ViolationReporter } from '../../kit/violations.ts';
import type {
  InvariantViolation,
  MetricValues,
  SkippedCheck,
  MonitorContext,
  ViolationEvidence,
} from '../../kit/protocol.ts';
import { type RecordName, ShadowLog } from '../../kit/shadow-log.ts';
import type { CommitConfig } from './config.ts';
import { CostMeter } from './cost-meter.ts';
import { CommitFeatures } from './features.ts';
import { Ghost } from './ghost.ts';
import { OutcomeDamage } from './outcome-damage.ts';
import { Ledger } from './ledger.ts';
import { LockInvariants } from './lock-invariants.ts';
import { LockOrder } from './lock-order.ts';
import {
  isCreatedBy,
  type Ack,
  type BeginReply,
  type CommitMessage,
  type Decision,
  type OnePhase,
  type Prepare,
  type Vote,
} from './messages.ts';
import type { CommitObserver } from './observer.ts';
import { OutcomeInvariants } from './outcome-invariants.ts';
import { type CoordinatorRecord, type ParticipantRecord, ballotKey } from './records.ts';
import type { ResourceManager } from './resource-manager.ts';
import { MessageInvariants } from './message-invariants.ts';
import { CommitWaits } from './waits.ts';
import type { BranchWork } from './work.ts';
import { type Outcome, XA } from './xa.ts';

export type CommitLog = ShadowLog<CoordinatorRecord> | ShadowLog<ParticipantRecord>;

/**
 * Checks the invariants after every event, using the nodes' messages and disk logs. Each check is
 * O(1) or O(resource managers). Three-phase commit and Paxos Commit override the protected methods.
 */
export class CommitMonitor implements CommitObserver {
  readonly metrics = new CostMeter();
  readonly order = new LockOrder();
  readonly features: CommitFeatures;
  readonly waits: CommitWaits;
  readonly logs = new Map<NodeId, CommitLog>();
  protected readonly config: CommitConfig;
  protected readonly reporter: ViolationReporter;
  protected readonly ghosts = new Map<string, Ghost>();
  protected readonly outcomes: OutcomeInvariants;
  readonly #coordinators: readonly NodeId[];
  readonly #nameOf: (id: NodeId) => string;
  readonly #nowUs: () => number;
  /** Decisions that each coordinator is still resending. */
  readonly #unended = new Map<NodeId, string[]>();
  readonly #ledger: Ledger;
  protected readonly damage: OutcomeDamage;
  readonly #locks: LockInvariants;
  protected readonly messageInvariants: MessageInvariants;

  constructor(context: MonitorContext<CommitConfig>) {
    const { servers, config, nameOf, report, nowUs } = context;
    this.#coordinators = servers.slice(0, config.coordinators);
    this.#nameOf = nameOf;
    this.config = config;
    this.features = new CommitFeatures(config);
    this.waits = new CommitWaits({ report, nameOf });
    this.reporter = new ViolationReporter(report, nameOf);
    this.#nowUs = nowUs;
    this.damage = new OutcomeDamage(context);
    this.#ledger = new Ledger(config, this.reporter, this.damage);
    this.outcomes = new OutcomeInvariants(
      (gid) => this.#findCoordinator(gid),
      this.reporter,
      this.#ledger,
      this.damage,
    );
    this.#locks = new LockInvariants(this.reporter);
    this.messageInvariants = new MessageInvariants(this.reporter, this.logs);
  }

  coordinatorLog(node: NodeId): ShadowLog<CoordinatorRecord> {
    const known = this.logs.get(node) as ShadowLog<CoordinatorRecord> | undefined;
    if (known !== undefined) return known;
    const log: ShadowLog<CoordinatorRecord> = new ShadowLog<CoordinatorRecord>(identifyRecord, {
      onAppended: (record) => {
        this.features.logged(log);
        if (record.kind === 'commit' || record.kind === 'abort')
          this.features.decisionLogged(node, log.forces, this.#nowUs());
        this.#noteUnended(node, record);
        const ghost = record.kind === 'end' ? this.ghosts.get(record.gid) : undefined;
        // A branch that is still in doubt about a presumed abort will get the right answer.
        const isPresumed = ghost?.decision === 'abort' && this.config.presume === 'abort';
        if (ghost !== undefined && !isPresumed) this.messageInvariants.checkForget(node, ghost);
      },
      onDurable: (record) => {
        this.coordinatorRecordDurable(node, record);
        this.waits.acted(node);
      },
      onRecovered: (records) => {
        this.#unended.delete(node);
        for (const record of records) this.#noteUnended(node, record);
        this.coordinatorRecovered(node);
        this.waits.coordinatorRecovered(node);
      },
    });
    this.logs.set(node, log);
    return log;
  }

  /** A decision that needs acknowledgements is resent until it has an end record. */
  #noteUnended(node: NodeId, { kind, gid }: CoordinatorRecord): void {
    const unended = getOrCreate(this.#unended, node, () => []);
    if (kind === 'end') removeItem(unended, gid);
    else if ((kind === 'commit' || kind === 'abort') && kind !== this.config.presume)
      addUnique(unended, gid);
  }

  /** Returns the coordinator that started the transaction, which is encoded in its id. */
  #findCoordinator(gid: string): NodeId {
    const [first] = this.#coordinators as [NodeId];
    return this.#coordinators.find((node) => isCreatedBy(this.#nameOf(node), gid)) ?? first;
  }

  /** A durable commit record is the decision. */
  protected coordinatorRecordDurable(_node: NodeId, { kind, gid }: CoordinatorRecord): void {
    if (kind === 'commit') this.decision(gid, 'commit');
  }

  /**
   * After a restart, the coordinator's undecided transactions can only get the presumed outcome.
   */
  protected coordinatorRecovered(node: NodeId): void {
    for (const ghost of this.ghosts.values())
      ghost.orphaned ||= ghost.decision === null && this.#findCoordinator(ghost.gid) === node;
  }

  participantLog(node: NodeId): ShadowLog<ParticipantRecord> {
    const known = this.logs.get(node) as ShadowLog<ParticipantRecord> | undefined;
    if (known !== undefined) return known;
    this.#locks.reread(node, []);
    const log = new ShadowLog<ParticipantRecord>(({ kind, gid }) => [kind, gid], {
      onAppended: (record) => {
        this.#locks.logged(node, record);
        const ghost = record.kind === 'forget' ? this.ghosts.get(record.gid) : undefined;
        if (ghost !== undefined) this.messageInvariants.checkForgetHeuristic(node, ghost);
      },
      onDurable: ({ kind, gid }) => {
        if (kind === 'onePhase') this.#committedInOnePhase(node, gid);
      },
      onRecovered: (records) => {
        this.#locks.reread(node, records);
        for (const record of records) this.participantRecordRecovered(node, record);
      },
    });
    this.logs.set(node, log);
    return log;
  }

  /** After a crash during its fsync, a heuristic outcome takes effect in the recovery. */
  protected participantRecordRecovered(node: NodeId, record: ParticipantRecord): void {
    const { kind, gid } = record;
    if (kind === 'heuristic' && this.ghosts.get(gid)?.getBranch(node).heuristicOutcome === null)
      this.resolved(node, gid, record.outcome, true);
  }

  /** A one-phase commit is both the vote and the decision. */
  #committedInOnePhase(node: NodeId, gid: string): void {
    const ghost = this.ghosts.get(gid);
    ghost?.setVote(ghost.getBranch(node), 'readOnly');
    this.features.used.add(ghost?.work.length === 1 ? 'onePhase' : 'lastResource');
    this.decision(gid, 'commit');
  }

  began(gid: string, request: string, work: readonly BranchWork[]): void {
    this.#ledger.began(work);
    this.features.began(gid, request);
    this.waits.began(this.#findCoordinator(gid), gid);
    if (this.ghosts.has(gid))
      this.reporter.violated(
        'unique-names',
        [this.#findCoordinator(gid)],
        aboutTransaction(gid, fact`The transaction id ${gid} was used twice.`),
        [
          fact`Messages, log records and prepared branches of the first transaction may still exist.`,
        ],
      );
    this.ghosts.set(gid, new Ghost(gid, request, work));
  }

  answering(cause: 'inquiry' | 'scan' | null): void {
    this.features.answering = cause;
  }

  alerted(node: NodeId, gid: string): void {
    const branch = this.ghosts.get(gid)?.getBranch(node);
    if (branch !== undefined) branch.reported = true;
  }

  workAccepted(node: NodeId, gid: string): void {
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined) return;
    ghost.getBranch(node).workAccepted = true;
    this.order.onLocked(gid);
    ghost.visibleDamage = this.damage.sum();
  }

  decided(node: NodeId, gid: string, outcome: Outcome, isOnePhase?: boolean): void {
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined || isOnePhase === true) return;
    if (outcome === 'abort') {
      this.decision(gid, 'abort');
      return;
    }
    this.outcomes.commitNeedsVotes(node, ghost);
    // A read-only transaction writes no commit record, so it is decided here.
    if (!ghost.hasVote('yes')) this.decision(gid, 'commit');
  }

  protected decision(gid: string, outcome: Outcome): void {
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined) return;
    if (ghost.decision === null && outcome === 'commit') {
      this.metrics.committed += 1;
      this.features.committed(ghost);
      this.order.onCommit(gid, ghost.request);
    }
    this.outcomes.decided(ghost, outcome);
  }

  resolved(node: NodeId, gid: string, outcome: Outcome, heuristic: boolean): void {
    this.#locks.ended(node, gid);
    this.features.resolved(node, gid, this.#nowUs());
    this.metrics.doubt.end(node, gid, null, this.#nowUs());
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined) return;
    const part = ghost.getBranch(node);
    if (heuristic) {
      this.metrics.heuristics += 1;
      this.features.used.add('heuristic');
      this.outcomes.endedHeuristically(ghost, part, outcome);
      return;
    }
    const gotDecision = outcome === 'commit' ? part.sentCommit : part.sentAbort;
    if (part.vote === 'yes' && !gotDecision) this.endedWithoutDecision(ghost, node, outcome);
    this.outcomes.ended(ghost, part, outcome);
  }

  /** A participant that voted yes must not decide on its own. */
  protected endedWithoutDecision({ gid }: Ghost, node: NodeId, outcome: Outcome): void {
    this.reporter.violated(
      'promise-kept',
      [node],
      aboutTransaction(
        gid,
        fact`${this.reporter.name(node)} voted yes on ${gid} and then ended it with ${phrase(outcome)} without receiving that decision.`,
      ),
    );
  }

  applied(node: NodeId, gid: string): void {
    this.metrics.released(node, gid, this.#nowUs());
    this.#ledger.applied(node, gid);
  }

  /** Called when a process crashes. Its disk survives. */
  crashed(node: NodeId): void {
    this.metrics.crashed(node, (gid) => this.#locks.isPrepared(node, gid));
  }

  recovered(node: NodeId, manager: ResourceManager): void {
    this.#locks.recovered(node, manager);
    for (const { gid, state } of manager.branches.values()) {
      const ghost = this.ghosts.get(gid);
      if (
        state === 'prepared' &&
        ghost !== undefined &&
        ghost.getBranch(node).heuristicOutcome !== null
      )
        this.messageInvariants.checkForgetHeuristic(node, ghost);
    }
    this.#ledger.recovered(node, manager);
  }

  lockRequested(node: NodeId, row: string, owner: string, holder: string | null): void {
    if (holder !== null && this.#locks.isPrepared(node, holder))
      this.metrics.waits(node, row, owner, this.#nowUs());
  }

  locked(node: NodeId, row: string, owner: string): void {
    this.metrics.granted(node, row, owner, this.#nowUs());
    this.#locks.granted(node, row, owner);
    this.ghosts.get(owner)?.reopen(node);
    const branch = this.ghosts.get(owner)?.getBranch(node);
    // A prepared branch takes its locks again after a restart, before anyone else can.
    if (branch?.workAccepted === true && !this.#locks.isPrepared(node, owner))
      branch.lockedLate = true;
  }

  sending(from: NodeId, to: NodeId, message: Message): void {
    const typed = message as CommitMessage;
    const { type } = typed;
    this.metrics.sent(type);
    if (type === 'Vote') this.#onVote(from, typed);
    else if (type === 'Prepare') this.#onPrepare(from, to, typed);
    else if (type === 'OnePhase' && (this.ghosts.get(typed.gid)?.work.length ?? 0) > 1)
      this.#onOnePhase(from, typed);
    else if (type === 'Decision') this.#onDecision(from, to, typed);
    else if (type === 'ReadReply') this.order.onLocked(message);
    else if (type === 'Ack') this.#onAck(from, typed);
    else if (type === 'BeginReply' && typed.outcome === 'commit') this.#audited(from, typed);
  }

  #onPrepare(from: NodeId, to: NodeId, { type, gid }: Prepare): void {
    if (this.config.presume === 'commit')
      this.messageInvariants.mustBeDurable(from, type, gid, ['collecting']);
    const ghost = this.ghosts.get(gid);
    if (ghost !== undefined) this.messageInvariants.checkPrepareNotLate(from, to, ghost);
  }

  /**
   * The last resource decides the transaction, so the coordinator must log that before it sends
   * OnePhase.
   */
  #onOnePhase(from: NodeId, { type, gid }: OnePhase): void {
    if (this.config.lastResource)
      this.messageInvariants.mustBeDurable(from, type, gid, ['lastResource']);
  }

  #audited(from: NodeId, { gid, amounts }: BeginReply): void {
    if (Object.keys(amounts).length === 0) return;
    this.metrics.audits += 1;
    this.#ledger.audited(from, amounts, this.ghosts.get(gid)?.visibleDamage ?? null);
  }

  #onVote(from: NodeId, { type, gid, vote }: Vote): void {
    if (vote === 'yes') {
      this.messageInvariants.mustBeDurable(from, type, gid, ['prepared']);
      this.messageInvariants.checkVoteNotLate(from, gid);
      this.metrics.doubt.begin(from, gid, null, this.#nowUs());
      this.features.votedYes(from, gid, this.#nowUs());
    } else if (vote === 'readOnly') this.features.used.add('readOnly');
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined) return;
    const part = ghost.getBranch(from);
    if (vote !== 'no') this.#locks.checkLockedInTime(gid, part);
    // The work was sent again after a restart, which had rolled the branch back, so forget that
    // earlier end.
    if (vote === 'yes' && part.end !== null && !part.promised) {
      part.end = null;
      removeItem(ghost.endedBranches, part);
    }
    if (part.vote === null) ghost.setVote(part, vote);
  }

  #onDecision(from: NodeId, to: NodeId, message: Decision): void {
    const { type, gid, outcome, presumed } = message;
    const ghost = this.ghosts.get(gid);
    if (this.#locks.isPrepared(to, gid)) this.features.informed(this.isParticipant(from));
    if (presumed) this.#onPresumedOutcome(from, to, gid, outcome);
    else if (this.isParticipant(from))
      this.messageInvariants.mustBeDurable(from, type, gid, [outcome, 'heuristic', 'onePhase']);
    else this.checkDecisionDurable(from, message);
    if (ghost === undefined) return;
    if (outcome === 'commit') ghost.getBranch(to).sentCommit = true;
    else ghost.getBranch(to).sentAbort = true;
  }

  protected isParticipant(node: NodeId): boolean {
    return !this.#coordinators.includes(node);
  }

  /**
   * A coordinator's decision must be durable before it is sent, unless it is an abort that needs no
   * record.
   */
  protected checkDecisionDurable(from: NodeId, { type, gid, outcome, ack }: Decision): void {
    if (outcome === 'commit' || (ack && this.config.presume === 'nothing'))
      this.messageInvariants.mustBeDurable(from, type, gid, [outcome]);
  }

  #onPresumedOutcome(from: NodeId, to: NodeId, gid: string, outcome: Outcome): void {
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined) return;
    if (ghost.decision === null && ghost.orphaned && outcome === 'abort')
      this.decision(gid, 'abort');
    // A delayed inquiry may get a wrong presumed outcome, which is harmless unless the sender is
    // still prepared.
    else
      this.messageInvariants.checkPresumption(
        from,
        to,
        ghost,
        outcome,
        this.#locks.isPrepared(to, gid),
      );
  }

  #onAck(from: NodeId, { type, gid, outcome, code }: Ack): void {
    const part = this.ghosts.get(gid)?.getBranch(from);
    if (code === XA.HEURCOM || code === XA.HEURRB) {
      this.messageInvariants.mustBeDurable(from, type, gid, ['heuristic']);
      if (
        part !== undefined &&
        part.heuristicOutcome === (this.ghosts.get(gid)!.decision ?? 'abort')
      )
        part.reported = true;
    } else if (code === XA.OK && part !== undefined && part.heuristicOutcome !== null)
      this.reporter.violated(
        'heuristics-reported',
        [from],
        aboutTransaction(
          gid,
          fact`${this.reporter.name(from)} acknowledged the decision on ${gid} without reporting its heuristic outcome.`,
        ),
      );
    else if (code === XA.OK)
      this.messageInvariants.mustBeDurable(from, type, gid, [outcome, 'onePhase', 'forget']);
  }

  /**
   * Returns violations for branches that are still in doubt and decisions that are still being
   * resent.
   */
  unfinished(): readonly InvariantViolation[] {
    const violations: InvariantViolation[] = [];
    this.#locks.prepared.forEach((branches, node) => {
      if (branches.length === 0) return;
      const gids = branches.map(({ gid }) => gid);
      violations.push(
        this.#createTerminationViolation(node, gids, fact`is still in doubt about ${[...gids]}`),
      );
    });
    this.#unended.forEach((gids, node) => {
      if (gids.length > 0)
        violations.push(
          this.#createTerminationViolation(
            node,
            gids,
            fact`is still resending its decision on ${[...gids]}`,
          ),
        );
    });
    for (const [{ gid }, { node, reported }] of this.damage.list()) {
      if (reported) continue;
      const message = fact`No alert was raised for the heuristic outcome of ${gid} at ${this.reporter.name(node)}.`;
      violations.push(
        createViolation('heuristics-reported', [node], aboutTransaction(gid, message)),
      );
    }
    return violations;
  }

  #createTerminationViolation(
    node: NodeId,
    gids: readonly string[],
    what: Fact,
  ): InvariantViolation {
    const sentence = aboutTransaction(gids[0]!, fact`${this.reporter.name(node)} ${what}.`);
    return createViolation('termination', [node], sentence);
  }

  hasTestedAbort(): boolean {
    return [...this.ghosts.values()].some(({ endedBranches }) =>
      endedBranches.some(({ promised, end }) => promised && end === 'abort'),
    );
  }

  explainDamage({ violation, operations = [] }: ViolationEvidence): Exemption | null {
    return violation?.exemption ?? this.damage.explainHistory(operations);
  }

  /** Isolation is checked only by audits, so it is reported as not checked if none ran. */
  listUnchecked(): readonly SkippedCheck[] {
    return this.metrics.audits > 0
      ? []
      : [{ property: 'isolation', reason: 'no audit read several accounts' }];
  }

  measure(): MetricValues {
    const forces = [...this.logs.values()].reduce((sum, log) => sum + log.forces, 0);
    return this.metrics.measure(forces, this.#ledger.tornAudits, this.#nowUs());
  }
}

/** Identifies a record by kind and transaction, and an acceptor's record also by ballot. */
function identifyRecord(record: CoordinatorRecord): RecordName {
  const { kind, gid } = record;
  return [kind, 'ballot' in record ? ballotKey(gid, record.ballot) : gid];
}
