import type { DiskError, Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import { addUnique } from '../../../util/index.ts';
import {
  Coordinator,
  getOutcome,
  isDecided,
  type CommitObserver,
  type Outcome,
  type Transaction,
} from '../two-phase/index.ts';
import type { ThreePhaseConfig } from './config.ts';
import type { StateQuery, ThreePhaseMessage, ToCoordinator } from './messages.ts';
import { Poll, type ParticipantState } from './termination.ts';

/**
 * Coordinator of three-phase commit (Skeen 1981). A pre-commit phase informs every participant that
 * all voted yes. After a restart it never decides on its own, because the participants may have
 * terminated the transaction.
 */
export class ThreePhaseCoordinator extends Coordinator {
  readonly #pollUs: number;
  /** Participants that have acknowledged the pre-commit, by transaction. */
  readonly #acked = new Map<string, NodeId[]>();
  readonly #polls = new Map<string, Poll>();

  constructor(
    env: NodeEnv,
    config: ThreePhaseConfig,
    managers: readonly NodeId[],
    observer: CommitObserver | null,
  ) {
    super(env, config, managers, observer);
    this.#pollUs = config.pollTimeoutUs;
  }

  protected override resume(): void {
    this.#acked.clear();
    this.#polls.clear();
    for (const transaction of this.transactions.values())
      if (transaction.logged) this.announce(transaction);
      else this.#pollParticipants(transaction);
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
    const message = received as ToCoordinator;
    switch (message.type) {
      case 'PreCommitAck':
        this.#onPreCommitAck(from, message.gid);
        break;
      case 'PreCommitRefusal':
        this.#onPreCommitRefusal(message.gid);
        break;
      case 'StateQuery':
        this.#replyWithState(from, message);
        break;
      case 'StateReply':
        this.#onStateReply(from, message.gid, message.standing);
        break;
      default:
        super.receive(from, received, replyTo);
    }
  }

  protected override timeout(purpose: string, gid: string): void {
    const transaction = this.transactions.get(gid);
    if (transaction === undefined) return;
    if (purpose === 'preCommit' && transaction.state === 'preCommitting') {
      const acked = this.#acked.get(gid) ?? [];
      const silent = transaction.participants.filter((node) => !acked.includes(node));
      this.observer?.presumedCrashed?.(this.env.id, gid, silent, this.config.voteTimeoutUs);
      this.acksOverdue(transaction);
    } else if (purpose === 'poll' && transaction.state === 'recovering')
      this.#pollParticipants(transaction);
    else super.timeout(purpose, gid);
  }

  /**
   * The participants are logged first, because after a crash the coordinator must ask them for the
   * outcome.
   */
  protected override collectFirst(): boolean {
    return true;
  }

  /** The termination rule cannot tell a forgotten outcome from a branch that never prepared. */
  protected override listFinished(): Record<string, never> {
    return {};
  }

  /** Unanimous yes votes start the pre-commit phase instead of deciding the transaction. */
  protected override allVoted(transaction: Transaction): void {
    const { gid, votes } = transaction;
    if (transaction.countVotes('yes') === 0) {
      this.decide(transaction, 'commit', '');
      return;
    }
    transaction.state = 'preCommitting';
    this.#acked.set(gid, []);
    this.env.mark('pre-committing', { gid });
    votes.forEach((vote, node) => {
      if (vote === 'yes') this.#send(node, { type: 'PreCommit', gid, round: 0 });
    });
    this.env.setTimer(`preCommit:${gid}`, this.config.voteTimeoutUs);
  }

  #onPreCommitAck(from: NodeId, gid: string): void {
    const transaction = this.transactions.get(gid);
    const acked = this.#acked.get(gid);
    if (transaction?.state !== 'preCommitting' || acked === undefined) return;
    addUnique(acked, from);
    if (acked.length === transaction.countVotes('yes')) this.decide(transaction, 'commit', '');
  }

  /** The participants have begun to terminate the transaction, so the outcome is theirs. */
  #onPreCommitRefusal(gid: string): void {
    const transaction = this.transactions.get(gid);
    if (transaction?.state === 'preCommitting') this.#pollParticipants(transaction);
  }

  /**
   * A participant that does not acknowledge is presumed crashed and will learn the outcome when it
   * restarts.
   */
  protected acksOverdue(transaction: Transaction): void {
    this.decide(transaction, 'commit', '');
  }

  #getState(gid: string): ParticipantState {
    const transaction = this.transactions.get(gid);
    if (transaction === undefined) return 'nothing';
    if (isDecided(transaction))
      return getOutcome(transaction) === 'commit' ? 'committed' : 'aborted';
    return transaction.state === 'preCommitting' ? 'preCommitted' : 'uncertain';
  }

  #replyWithState(to: NodeId, { gid, round }: StateQuery): void {
    this.beforeStateReply(this.transactions.get(gid), () => {
      this.#send(to, {
        type: 'StateReply',
        gid,
        round,
        standing: this.#getState(gid),
        isRecovered: false,
      });
    });
  }

  /** `uncertain` lets the terminator abort, so a coordinator that could still commit decides first. */
  protected beforeStateReply(transaction: Transaction | undefined, then: () => void): void {
    if (transaction?.state === 'voting') this.votesOverdue(transaction);
    if (transaction?.state === 'deciding') this.log.force(then);
    else then();
  }

  #pollParticipants(transaction: Transaction): void {
    const { gid, participants } = transaction;
    transaction.state = 'recovering';
    this.#polls.set(gid, new Poll(participants));
    for (const node of participants)
      this.#send(node, { type: 'StateQuery', gid, round: 0, isRecovered: true });
    this.env.setTimer(`poll:${gid}`, 2 * this.#pollUs);
  }

  #onStateReply(from: NodeId, gid: string, standing: ParticipantState): void {
    const transaction = this.transactions.get(gid);
    const poll = this.#polls.get(gid);
    if (transaction?.state !== 'recovering' || poll === undefined) return;
    poll.states.set(from, standing);
    if (poll.complete && poll.withState('nothing').length === transaction.participants.length) {
      this.#drop(gid);
      return;
    }
    const outcome = this.findOutcome(poll);
    if (outcome !== null) this.#learn(transaction, outcome);
  }

  /**
   * Only an outcome is final. Even if all are uncertain, a pre-commit from before the restart may
   * still arrive, so the participants must terminate the transaction.
   */
  protected findOutcome(poll: Poll): Outcome | null {
    if (poll.withState('committed').length > 0) return 'commit';
    return poll.withState('aborted').length > 0 ? 'abort' : null;
  }

  /** Forgets a transaction that no participant has prepared, so none will ever inquire about it. */
  #drop(gid: string): void {
    this.transactions.delete(gid);
    this.env.cancelTimer(`poll:${gid}`);
    this.log.append({ kind: 'end', gid });
  }

  #learn(transaction: Transaction, outcome: Outcome): void {
    this.#polls.delete(transaction.gid);
    this.decide(transaction, outcome, outcome === 'abort' ? 'the others have aborted' : '');
  }

  protected override needsEndRecord({ votesRequested }: Transaction): boolean {
    return votesRequested;
  }

  #send(to: NodeId, message: ThreePhaseMessage): void {
    this.emit(to, message);
  }
}
