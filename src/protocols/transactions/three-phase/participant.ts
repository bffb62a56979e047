import type { DiskError, Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import {
  Participant,
  type CommitObserver,
  type Outcome,
  type ParticipantRecord,
} from '../two-phase/index.ts';
import type { ThreePhaseConfig } from './config.ts';
import type { ThreePhaseMessage } from './messages.ts';
import { Poll, type ParticipantState } from './termination.ts';

/**
 * Upper bound, in poll timeouts, on one run of the termination protocol: poll, pre-commit, decision
 * and their fsyncs.
 */
const POLLS_PER_TERMINATION = 6;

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
  /**
   * For each transaction, the terminator to which this participant reported `uncertain`.
   * Pre-commits from others are ignored.
   */
  readonly #terminators = new Map<string, NodeId>();
  readonly #polls = new Map<string, Poll>();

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
  }

  protected override replay(records: readonly ParticipantRecord[]): void {
    this.preCommitted.clear();
    this.#recovered.clear();
    this.#terminators.clear();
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
        this.#preCommit(from, message.gid);
        break;
      case 'PreCommitAck':
        this.#onPreCommitAck(from, message.gid);
        break;
      case 'StateQuery':
        this.#replyWithState(from, message.gid);
        break;
      case 'StateReply':
        this.#onStateReply(from, message.gid, message.standing);
        break;
      default:
        super.receive(from, received, replyTo);
    }
  }

  protected override timeout(purpose: string, gid: string): void {
    if (purpose === 'poll' && this.preparedBranches.has(gid)) this.#conclude(gid);
    else super.timeout(purpose, gid);
  }

  #preCommit(from: NodeId, gid: string): void {
    if (!this.preparedBranches.has(gid) || !this.listensTo(gid, from)) return;
    if (!this.preCommitted.has(gid)) {
      this.preCommitted.add(gid);
      this.log.append({ kind: 'precommit', gid });
    }
    this.beforePreCommitAck(() => {
      if (!this.preparedBranches.has(gid)) return;
      this.env.mark('pre-committed', { gid });
      this.beginDoubt(gid);
      this.#send(from, { type: 'PreCommitAck', gid });
    });
  }

  /** The coordinator relies on the pre-commit, so it must be durable before it is acknowledged. */
  protected beforePreCommitAck(then: () => void): void {
    this.log.force(then);
  }

  /**
   * After it has reported `uncertain` to a terminator, a participant accepts a pre-commit only from
   * that terminator.
   */
  protected listensTo(gid: string, from: NodeId): boolean {
    const terminator = this.#terminators.get(gid);
    return terminator === undefined || terminator === from;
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
    this.#polls.set(gid, new Poll(others));
    this.env.mark('terminating', { gid });
    for (const node of others) this.#send(node, { type: 'StateQuery', gid });
    this.env.setTimer(`poll:${gid}`, this.#pollUs);
  }

  #getState(gid: string): ParticipantState {
    const outcome = this.manager.ended.get(gid);
    if (outcome !== undefined) return outcome === 'commit' ? 'committed' : 'aborted';
    if (!this.preparedBranches.has(gid)) return 'nothing';
    return this.preCommitted.has(gid) ? 'preCommitted' : 'uncertain';
  }

  #replyWithState(to: NodeId, gid: string): void {
    const branch = this.manager.branches.get(gid);
    // A participant that is polled before it has voted aborts, so it can never vote yes.
    if (branch !== undefined && branch.state !== 'prepared') this.dropUnprepared(branch);
    const standing = this.#getState(gid);
    if (standing === 'aborted') this.log.append({ kind: 'abort', gid });
    if (standing === 'uncertain') this.#terminators.set(gid, to);
    // Another participant is terminating, so restart the timeout. A restarted coordinator only
    // queries the state.
    if (this.preparedBranches.has(gid) && to !== this.#coordinator) this.armDoubt(gid);
    this.log.force(() => {
      this.#send(to, { type: 'StateReply', gid, standing });
    });
  }

  #onStateReply(from: NodeId, gid: string, standing: ParticipantState): void {
    const poll = this.#polls.get(gid);
    if (poll === undefined || poll.preCommitting) return;
    poll.states.set(from, standing);
    if (poll.complete) this.#conclude(gid);
  }

  /** Applies the termination rule once every live server has replied or the poll has timed out. */
  #conclude(gid: string): void {
    const poll = this.#polls.get(gid);
    if (poll === undefined) return;
    this.env.cancelTimer(`poll:${gid}`);
    this.observer?.presumedCrashed?.(this.env.id, gid, poll.silent, this.#pollUs);
    if (poll.preCommitting) {
      this.#end(gid, 'commit');
      return;
    }
    const verdict = this.decideTermination(poll, this.#getState(gid), this.#recovered.has(gid));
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
    for (const node of uncertain) this.#send(node, { type: 'PreCommit', gid });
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
    this.resolve(gid, outcome, false);
    this.log.force(() => {
      for (const peer of peers)
        if (peer !== this.env.id)
          this.transmit(peer, { type: 'Decision', gid, outcome, ack: false, presumed: false });
    });
  }

  #send(to: NodeId, message: ThreePhaseMessage): void {
    this.emit(to, message);
  }
}
