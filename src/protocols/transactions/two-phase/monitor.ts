import type { Message, NodeId } from '../../../sim/engine/env.ts';
import { addUnique, removeItem } from '../../../util/lists.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import { broken, Judge } from '../../kit/judge.ts';
import type {
  InvariantViolation,
  MetricValues,
  NotJudged,
  ReportViolation,
} from '../../kit/protocol.ts';
import { type RecordName, ShadowLog } from '../../kit/shadow-log.ts';
import type { CommitConfig } from './config.ts';
import { CostMeter } from './cost-meter.ts';
import { Ghost } from './ghost.ts';
import { Ledger } from './ledger.ts';
import { LockRules } from './lock-rules.ts';
import {
  isNameFrom,
  type Ack,
  type CommitMessage,
  type Decision,
  type OnePhase,
  type Prepare,
  type Vote,
} from './messages.ts';
import type { CommitObserver } from './observer.ts';
import { OutcomeRules } from './outcome-rules.ts';
import { type CoordinatorRecord, type ParticipantRecord, subjectOf } from './records.ts';
import type { ResourceManager } from './resource-manager.ts';
import { TalkRules } from './talk-rules.ts';
import type { BranchWork } from './work.ts';
import { type Outcome, XA } from './xa.ts';

export type CommitLog = ShadowLog<CoordinatorRecord> | ShadowLog<ParticipantRecord>;

/**
 * Checks the invariants after every event, using the nodes' messages and disk logs. Each check is
 * O(1) or O(resource managers). Three-phase commit and Paxos Commit override the protected methods.
 */
export class CommitMonitor implements CommitObserver {
  readonly metrics = new CostMeter();
  readonly logs = new Map<NodeId, CommitLog>();
  protected readonly config: CommitConfig;
  protected readonly judge: Judge;
  protected readonly ghosts = new Map<string, Ghost>();
  protected readonly outcomes: OutcomeRules;
  readonly #coordinators: readonly NodeId[];
  readonly #nameOf: (id: NodeId) => string;
  readonly #nowUs: () => number;
  /** Decisions that each coordinator is still resending. */
  readonly #unended = new Map<NodeId, string[]>();
  readonly #ledger: Ledger;
  readonly #locks: LockRules;
  protected readonly talk: TalkRules;

  constructor(
    servers: readonly NodeId[],
    config: CommitConfig,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
    nowUs: () => number,
  ) {
    this.#coordinators = servers.slice(0, config.coordinators);
    this.#nameOf = nameOf;
    this.config = config;
    this.judge = new Judge(report, nameOf);
    this.#nowUs = nowUs;
    this.#ledger = new Ledger(config, this.judge);
    this.outcomes = new OutcomeRules((gid) => this.#coordinatorOf(gid), this.judge, this.#ledger);
    this.#locks = new LockRules(this.judge);
    this.talk = new TalkRules(this.judge, this.logs);
  }

  coordinatorLog(node: NodeId): ShadowLog<CoordinatorRecord> {
    const known = this.logs.get(node) as ShadowLog<CoordinatorRecord> | undefined;
    if (known !== undefined) return known;
    const log = new ShadowLog<CoordinatorRecord>(nameOfRecord, {
      onAppended: (record) => {
        this.#noteUnended(node, record);
        const ghost = record.kind === 'end' ? this.ghosts.get(record.gid) : undefined;
        if (ghost !== undefined) this.talk.forgets(node, ghost);
      },
      onDurable: (record) => {
        this.coordinatorRecordDurable(node, record);
      },
      onRecovered: (records) => {
        this.#unended.delete(node);
        for (const record of records) this.#noteUnended(node, record);
        this.coordinatorRecovered(node);
      },
    });
    this.logs.set(node, log);
    return log;
  }

  /** A decision that needs acknowledgements is resent until it has an end record. */
  #noteUnended(node: NodeId, { kind, gid }: CoordinatorRecord): void {
    let unended = this.#unended.get(node);
    if (unended === undefined) {
      unended = [];
      this.#unended.set(node, unended);
    }
    if (kind === 'end') removeItem(unended, gid);
    else if ((kind === 'commit' || kind === 'abort') && kind !== this.config.presume)
      addUnique(unended, gid);
  }

  /** Returns the coordinator that started the transaction, which is encoded in its id. */
  #coordinatorOf(gid: string): NodeId {
    const [first] = this.#coordinators as [NodeId];
    return this.#coordinators.find((node) => isNameFrom(this.#nameOf(node), gid)) ?? first;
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
      ghost.orphaned ||= ghost.decision === null && this.#coordinatorOf(ghost.gid) === node;
  }

  participantLog(node: NodeId): ShadowLog<ParticipantRecord> {
    const known = this.logs.get(node) as ShadowLog<ParticipantRecord> | undefined;
    if (known !== undefined) return known;
    this.#locks.reread(node, []);
    const log = new ShadowLog<ParticipantRecord>(({ kind, gid }) => [kind, gid], {
      onAppended: (record) => {
        this.#locks.logged(node, record);
        const ghost = record.kind === 'forget' ? this.ghosts.get(record.gid) : undefined;
        if (ghost !== undefined) this.talk.forgetsHeuristic(node, ghost);
      },
      onDurable: ({ kind, gid }) => {
        if (kind === 'onePhase') this.#committedInOnePhase(node, gid);
      },
      onRecovered: (records) => {
        this.#locks.reread(node, records);
      },
    });
    this.logs.set(node, log);
    return log;
  }

  /** A one-phase commit is both the vote and the decision. */
  #committedInOnePhase(node: NodeId, gid: string): void {
    const ghost = this.ghosts.get(gid);
    ghost?.setVote(ghost.partOf(node), 'readOnly');
    this.decision(gid, 'commit');
  }

  began(gid: string, request: string, work: readonly BranchWork[]): void {
    this.#ledger.began(work);
    if (this.ghosts.has(gid))
      this.judge.violated(
        'unique-names',
        [this.#coordinatorOf(gid)],
        fact`The transaction id ${gid} was used twice.`,
        [
          fact`Messages, log records and prepared branches of the first transaction may still exist.`,
        ],
      );
    this.ghosts.set(gid, new Ghost(gid, request, work));
  }

  decided(node: NodeId, gid: string, outcome: Outcome, reason: string): void {
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined || reason.startsWith('one phase')) return;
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
    if (ghost.decision === null && outcome === 'commit') this.metrics.committed += 1;
    this.outcomes.decided(ghost, outcome);
  }

  resolved(node: NodeId, gid: string, outcome: Outcome, heuristic: boolean): void {
    this.#locks.ended(node, gid);
    this.metrics.doubt.end(node, gid, null, this.#nowUs());
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined) return;
    const part = ghost.partOf(node);
    if (heuristic) {
      this.metrics.heuristics += 1;
      this.outcomes.endedAlone(ghost, part, outcome);
      return;
    }
    const wasTold = outcome === 'commit' ? part.toldCommit : part.toldAbort;
    if (part.vote === 'yes' && !wasTold) this.endedUntold(ghost, node, outcome);
    this.outcomes.ended(ghost, part, outcome);
  }

  /** A participant that voted yes must not decide on its own. */
  protected endedUntold({ gid }: Ghost, node: NodeId, outcome: Outcome): void {
    this.judge.violated(
      'promise-kept',
      [node],
      fact`${this.judge.name(node)} voted yes on ${gid} and then ended it with ${outcome} without receiving that decision.`,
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
    this.#ledger.recovered(node, manager);
  }

  asked(node: NodeId, row: string, owner: string, holder: string | null): void {
    if (holder !== null && this.#locks.isPrepared(node, holder))
      this.metrics.waits(node, row, owner, this.#nowUs());
  }

  locked(node: NodeId, row: string, owner: string): void {
    this.metrics.granted(node, row, owner, this.#nowUs());
    this.#locks.granted(node, row, owner);
  }

  sending(from: NodeId, to: NodeId, message: Message): void {
    const said = message as CommitMessage;
    const { type } = said;
    this.metrics.sent(type);
    if (type === 'Vote') this.#vote(from, said);
    else if (type === 'Prepare') this.#asksForVote(from, to, said);
    else if (type === 'OnePhase' && (this.ghosts.get(said.gid)?.work.length ?? 0) > 1)
      this.#asksLast(from, said);
    else if (type === 'Decision') this.#tells(from, to, said);
    else if (type === 'Ack') this.#acknowledges(from, said);
    else if (type === 'BeginReply' && said.outcome === 'commit') this.#audited(from, said.amounts);
  }

  #asksForVote(from: NodeId, to: NodeId, { type, gid }: Prepare): void {
    if (this.config.presume === 'commit') this.talk.mustBeDurable(from, type, gid, ['collecting']);
    const ghost = this.ghosts.get(gid);
    if (ghost !== undefined) this.talk.asksInTime(from, to, ghost);
  }

  /**
   * The last resource decides the transaction, so the coordinator must log that before it sends
   * OnePhase.
   */
  #asksLast(from: NodeId, { type, gid }: OnePhase): void {
    if (this.config.lastResource) this.talk.mustBeDurable(from, type, gid, ['lastResource']);
  }

  #audited(from: NodeId, amounts: Readonly<Record<string, number>>): void {
    if (Object.keys(amounts).length === 0) return;
    this.metrics.audits += 1;
    this.#ledger.audited(from, amounts);
  }

  #vote(from: NodeId, { type, gid, vote }: Vote): void {
    if (vote === 'yes') {
      this.talk.mustBeDurable(from, type, gid, ['prepared']);
      this.talk.promisesInTime(from, gid);
      this.metrics.doubt.begin(from, gid, null, this.#nowUs());
    }
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined) return;
    const part = ghost.partOf(from);
    // Duplicate work reopened a branch that had been rolled back before it prepared, so forget that
    // earlier end.
    if (vote === 'yes' && part.end !== null && !part.promised) {
      part.end = null;
      removeItem(ghost.enders, part);
    }
    if (part.vote === null) ghost.setVote(part, vote);
  }

  #tells(from: NodeId, to: NodeId, message: Decision): void {
    const { type, gid, outcome, presumed } = message;
    const ghost = this.ghosts.get(gid);
    if (presumed) this.#presumes(from, to, gid, outcome);
    else if (this.isParticipant(from))
      this.talk.mustBeDurable(from, type, gid, [outcome, 'heuristic', 'onePhase']);
    else this.decisionBacked(from, message);
    if (ghost === undefined) return;
    if (outcome === 'commit') ghost.partOf(to).toldCommit = true;
    else ghost.partOf(to).toldAbort = true;
  }

  protected isParticipant(node: NodeId): boolean {
    return !this.#coordinators.includes(node);
  }

  /**
   * A coordinator's decision must be durable before it is sent, unless it is an abort that needs no
   * record.
   */
  protected decisionBacked(from: NodeId, { type, gid, outcome, ack }: Decision): void {
    if (outcome === 'commit' || (ack && this.config.presume === 'nothing'))
      this.talk.mustBeDurable(from, type, gid, [outcome]);
  }

  #presumes(from: NodeId, to: NodeId, gid: string, outcome: Outcome): void {
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined) return;
    if (ghost.decision === null && ghost.orphaned && outcome === 'abort')
      this.decision(gid, 'abort');
    // A delayed inquiry may get a wrong presumed outcome, which is harmless unless the sender is
    // still prepared.
    else this.talk.presumes(from, to, ghost, outcome, this.#locks.isPrepared(to, gid));
  }

  #acknowledges(from: NodeId, { type, gid, outcome, code }: Ack): void {
    const part = this.ghosts.get(gid)?.partOf(from);
    if (code === XA.HEURCOM || code === XA.HEURRB) {
      this.talk.mustBeDurable(from, type, gid, ['heuristic']);
      if (part !== undefined) part.reported = true;
    } else if (code === XA.OK && part !== undefined && part.alone !== null)
      this.judge.violated(
        'heuristics-reported',
        [from],
        fact`${this.judge.name(from)} acknowledged the decision on ${gid} without reporting its heuristic outcome.`,
      );
    else if (code === XA.OK)
      this.talk.mustBeDurable(from, type, gid, [outcome, 'onePhase', 'forget']);
  }

  /**
   * Returns violations for branches that are still in doubt and decisions that are still being
   * resent.
   */
  unfinished(): readonly InvariantViolation[] {
    const lasting: InvariantViolation[] = [];
    this.#locks.prepared.forEach((branches, node) => {
      if (branches.length === 0) return;
      const gids = branches.map(({ gid }) => gid);
      lasting.push(this.#lasting(node, `is still in doubt about ${gids.join(', ')}`));
    });
    this.#unended.forEach((gids, node) => {
      if (gids.length > 0)
        lasting.push(this.#lasting(node, `is still resending its decision on ${gids.join(', ')}`));
    });
    return lasting;
  }

  #lasting(node: NodeId, what: string): InvariantViolation {
    const sentence = `${this.judge.name(node)} ${what}.`;
    return broken('termination', [node], sentence);
  }

  /** Isolation is checked only by audits, so it is reported as not checked if none ran. */
  unasked(): readonly NotJudged[] {
    return this.metrics.audits > 0
      ? []
      : [{ property: 'isolation', reason: 'no audit read several accounts' }];
  }

  measure(): MetricValues {
    const forces = [...this.logs.values()].reduce((sum, log) => sum + log.forces, 0);
    return this.metrics.measure(forces, this.#nowUs());
  }
}

/** Identifies a record by kind and transaction, and an acceptor's record also by ballot. */
function nameOfRecord(record: CoordinatorRecord): RecordName {
  const { kind, gid } = record;
  return [kind, 'ballot' in record ? subjectOf(gid, record.ballot) : gid];
}
