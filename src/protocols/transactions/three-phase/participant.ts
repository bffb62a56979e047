import type { DiskError, Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import {
  Participant,
  type CommitObserver,
  type Outcome,
  type ParticipantRecord,
} from '../two-phase/index.ts';
import type { ThreePhaseConfig } from './config.ts';
import type { PreCommit, StateQuery, StateReply, ThreePhaseMessage } from './messages.ts';
import { Poll, type ParticipantState } from './termination.ts';

/**
 * Upper bound, in poll timeouts, on one run of the termination protocol: poll, pre-commit, decision
 * and their fsyncs.
 */
const POLLS_PER_TERMINATION = 6;
const ROUNDS_PER_INCARNATION = 1_000_000;

/**
 * Participant in three-phase commit, which never blocks as long as a timeout means a crash. If the
 * coordinator times out, the first surviving participant polls the others and terminates the
 * transaction for all (Skeen 1981; Bernstein, Hadzilacos & Goodman 1987, §7.5).
 */
export class ThreePhaseParticipant extends Participant {
  readonly #coordinator: NodeId;
  readonly #terminationUs: number;
  readonly #pollUs: number;
  /** Transactions that this participant has pre-committed. */
  readonly preCommitted = new Set<string>();
  /**
   * Transactions that were prepared before a restart, which the others may have decided in the
   * meantime.
   */
  readonly #recovered = new Set<string>();
  /** For each transaction, the polls of peers that this participant has answered, oldest first. */
  readonly #answeredPolls = new Map<string, string[]>();
  readonly #polls = new Map<string, Poll>();
  #lastRound: number;

  constructor(
    env: NodeEnv,
    config: ThreePhaseConfig,
    coordinator: NodeId,
    observer: CommitObserver | null,
  ) {
    super(env, config, [coordinator], observer);
    this.#coordinator = coordinator;
    this.#terminationUs = config.terminationTimeoutUs;
    this.#pollUs = config.pollTimeoutUs;
    this.#lastRound = (env.incarnation - 1) * ROUNDS_PER_INCARNATION;
  }

  protected override replay(records: readonly ParticipantRecord[]): void {
    this.preCommitted.clear();
    this.#recovered.clear();
    this.#answeredPolls.clear();
    this.#polls.clear();
    super.replay(records);
    for (const gid of this.preparedBranches.keys()) this.#recovered.add(gid);
  }

  protected override redoPrecommit(gid: string): void {
    this.preCommitted.add(gid);
  }

  override onMessage(from: NodeId, message: Message, replyTo: number): void {
    super.onMessage(from, message, replyTo);
    this.observer?.handled?.(this.env.id, from, message);
    if (!this.log.isSyncing) this.observer?.idle?.(this.env.id);
  }

  override onSynced(token: number, error: DiskError | null): void {
    super.onSynced(token, error);
    if (!this.log.isSyncing) this.observer?.idle?.(this.env.id);
  }

  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ThreePhaseMessage;
    switch (message.type) {
      case 'PreCommit':
        this.#preCommit(from, message);
        break;
      case 'PreCommitAck':
        this.#onPreCommitAck(from, message.gid);
        break;
      case 'PreCommitRefusal':
        if (this.#polls.get(message.gid)?.round === message.round) this.#polls.delete(message.gid);
        break;
      case 'StateQuery':
        this.#replyWithState(from, message);
        break;
      case 'StateReply':
        this.#onStateReply(from, message);
        break;
      default:
        super.receive(from, received, replyTo);
    }
  }

  protected override timeout(purpose: string, gid: string): void {
    if (purpose === 'poll') this.#conclude(gid);
    else super.timeout(purpose, gid);
  }

  #preCommit(from: NodeId, message: PreCommit): void {
    const { gid, round } = message;
    if (!this.isInDoubt(gid) || !this.listensTo(from, message)) {
      this.refusePreCommit(from, message);
      return;
    }
    if (!this.preCommitted.has(gid)) {
      this.preCommitted.add(gid);
      this.log.append({ kind: 'precommit', gid });
    }
    this.beforePreCommitAck(() => {
      if (!this.isInDoubt(gid)) {
        this.refusePreCommit(from, message);
        return;
      }
      this.env.mark('pre-committed', { gid });
      this.beginDoubt(gid);
      this.#send(from, { type: 'PreCommitAck', gid, round });
    });
  }

  /** The sender would take silence for a crash, and commit. */
  protected refusePreCommit(to: NodeId, { gid, round }: PreCommit): void {
    this.#send(to, { type: 'PreCommitRefusal', gid, round });
  }

  /** The coordinator relies on the pre-commit, so it must be durable before it is acknowledged. */
  protected beforePreCommitAck(then: () => void): void {
    this.log.force(then);
  }

  /**
   * After it has reported `uncertain` to a terminator, a participant accepts a pre-commit only from
   * that poll.
   */
  protected listensTo(from: NodeId, { gid, round }: PreCommit): boolean {
    const latest = this.#answeredPolls.get(gid)?.at(-1);
    return this.preCommitted.has(gid) || latest === undefined || latest === `${from} ${round}`;
  }

  /**
   * Staggers the timeouts by rank, so that each participant gives the previous one time to
   * terminate.
   */
  protected override armDoubt(gid: string): void {
    const rank = Math.max(0, (this.preparedBranches.get(gid) ?? []).indexOf(this.env.id));
    const waitUs = this.#terminationUs + rank * POLLS_PER_TERMINATION * this.#pollUs;
    this.env.setTimer(`doubt:${gid}`, waitUs);
  }

  protected override whenUncertain(gid: string): void {
    const others = [
      this.#coordinator,
      ...(this.preparedBranches.get(gid) ?? []).filter((node) => node !== this.env.id),
    ];
    this.#lastRound += 1;
    const round = this.#lastRound;
    const isRecovered = this.#recovered.has(gid);
    this.#polls.set(gid, new Poll(others, round));
    this.env.mark('terminating', { gid });
    for (const node of others) this.#send(node, { type: 'StateQuery', gid, round, isRecovered });
    this.env.setTimer(`poll:${gid}`, this.#pollUs);
  }

  /** Returns the state in the log, including the records whose fsync is pending. */
  protected getState(gid: string): ParticipantState {
    const outcome = this.manager.ended.get(gid) ?? this.unsyncedOutcomes.get(gid);
    if (outcome !== undefined) return outcome === 'commit' ? 'committed' : 'aborted';
    if (this.manager.branches.get(gid)?.state !== 'prepared') return 'nothing';
    return this.preCommitted.has(gid) ? 'preCommitted' : 'uncertain';
  }

  #replyWithState(to: NodeId, query: StateQuery): void {
    const { gid, round } = query;
    const branch = this.manager.branches.get(gid);
    // A participant that is polled before it has voted aborts, so it can never vote yes.
    if (branch !== undefined && this.isUnprepared(branch)) this.dropUnprepared(branch);
    const standing = this.getState(gid);
    if (standing === 'aborted') this.log.append({ kind: 'abort', gid });
    // The coordinator only asks for the outcome.
    if (to !== this.#coordinator && this.manager.branches.has(gid)) this.yieldTo(to, query);
    this.log.force(() => {
      this.#send(to, {
        type: 'StateReply',
        gid,
        round,
        standing,
        isRecovered: this.#recovered.has(gid),
      });
    });
  }

  /**
   * The latest poll replaces all others. A restarted peer may be unable to decide, so its polls do
   * not postpone this participant's turn.
   */
  protected yieldTo(peer: NodeId, { gid, round, isRecovered }: StateQuery): void {
    const answered = getOrCreate(this.#answeredPolls, gid, () => []);
    if (answered.includes(`${peer} ${round}`)) return;
    answered.push(`${peer} ${round}`);
    this.#polls.delete(gid);
    if (!isRecovered) this.armDoubt(gid);
  }

  #onStateReply(from: NodeId, reply: StateReply): void {
    const poll = this.#polls.get(reply.gid);
    if (poll === undefined || poll.preCommitting || !this.isCurrent(reply, poll)) return;
    poll.states.set(from, reply.standing);
    if (reply.isRecovered) poll.recovered.add(from);
    if (poll.complete) this.#conclude(reply.gid);
  }

  /** The sender of a reply to an earlier poll may have decided and crashed since. */
  protected isCurrent({ round }: StateReply, poll: Poll): boolean {
    return round === poll.round;
  }

  /** Applies the termination rule once every live server has replied or the poll has timed out. */
  #conclude(gid: string): void {
    const poll = this.#polls.get(gid);
    if (poll === undefined || !this.isInDoubt(gid)) return;
    this.env.cancelTimer(`poll:${gid}`);
    this.observer?.presumedCrashed?.(this.env.id, gid, poll.silent, this.#pollUs);
    if (poll.preCommitting) {
      this.#end(gid, 'commit');
      return;
    }
    const verdict = this.decideTermination(poll, this.getState(gid), this.#recovered.has(gid));
    if (verdict === 'wait') this.#polls.delete(gid);
    else if (verdict === 'preCommit') this.#preCommitOthers(gid, poll);
    else this.#end(gid, verdict);
  }

  protected decideTermination(
    poll: Poll,
    localState: ParticipantState,
    recovered: boolean,
  ): ReturnType<Poll['verdict']> {
    return poll.verdict(localState, recovered);
  }

  /**
   * Pre-commits all live participants before any commits, so that a later terminator also decides
   * commit.
   */
  #preCommitOthers(gid: string, poll: Poll): void {
    const uncertain = poll.withState('uncertain').filter((node) => node !== this.#coordinator);
    poll.preCommitting = true;
    if (!this.preCommitted.has(gid)) {
      this.preCommitted.add(gid);
      this.log.append({ kind: 'precommit', gid });
    }
    for (const node of uncertain) this.#send(node, { type: 'PreCommit', gid, round: poll.round });
    this.env.setTimer(`poll:${gid}`, this.#pollUs);
    if (uncertain.length === 0) this.#conclude(gid);
  }

  #onPreCommitAck(from: NodeId, gid: string): void {
    const poll = this.#polls.get(gid);
    if (poll?.preCommitting !== true) return;
    poll.acked.add(from);
    const uncertain = poll.withState('uncertain').filter((node) => node !== this.#coordinator);
    if (uncertain.every((node) => poll.acked.has(node))) this.#conclude(gid);
  }

  #end(gid: string, outcome: Outcome): void {
    const peers = this.preparedBranches.get(gid) ?? [];
    this.#polls.delete(gid);
    this.log.append({ kind: outcome, gid });
    this.beforeOwnOutcome(gid, outcome, () => {
      this.resolve(gid, outcome, false);
      for (const peer of peers)
        if (peer !== this.env.id)
          this.transmit(peer, { type: 'Decision', gid, outcome, ack: false, presumed: false });
    });
  }

  #send(to: NodeId, message: ThreePhaseMessage): void {
    this.emit(to, message);
  }
}
