import type { Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import { addUnique } from '../../../util/index.ts';
import {
  Coordinator,
  isDecided,
  type AcceptorRecord,
  type CommitObserver,
  type CoordinatorRecord,
  type Outcome,
  type Transaction,
} from '../two-phase/index.ts';
import { Acceptor } from './acceptor.ts';
import { BallotRace } from './ballot-race.ts';
import { groupSize, type PaxosConfig } from './config.ts';
import {
  type Accepted,
  countVotes,
  type GroupInquiry,
  type PaxosMessage,
  type Phase1a,
  type Phase1b,
  type Phase2a,
  type ProposedVote,
  type Votes,
} from './messages.ts';

/**
 * A member of the commit group, which is both an acceptor and a potential leader. The first member
 * leads ballot 0 of every transaction like a two-phase commit coordinator, and any member may lead
 * a higher ballot (Gray & Lamport 2006, §4). With F = 0, it sends the same messages as two-phase
 * commit with presumed abort.
 */
export class Member extends Coordinator {
  protected readonly group: readonly NodeId[];
  protected readonly faults: number;
  protected readonly acceptor: Acceptor;
  readonly #index: number;
  readonly #takeoverUs: number;
  readonly outcomes = new Map<string, Outcome>();
  /** Ballots that this member is leading, by transaction. */
  readonly races = new Map<string, BallotRace>();
  /** For each transaction that this member leads, the acceptors that have accepted ballot 0. */
  readonly #ballotZeroAccepts = new Map<string, NodeId[]>();
  /**
   * Participants of the transactions that were inquired about and are waiting for the takeover
   * timer.
   */
  readonly #pendingTakeovers = new Map<string, readonly NodeId[]>();

  constructor(
    env: NodeEnv,
    config: PaxosConfig,
    servers: readonly NodeId[],
    observer: CommitObserver | null,
  ) {
    super(env, config, servers.slice(groupSize(config)), observer);
    this.group = servers.slice(0, groupSize(config));
    this.faults = config.faults;
    this.#index = this.group.indexOf(env.id);
    this.#takeoverUs = config.takeoverTimeoutUs;
    this.acceptor = this.createAcceptor();
  }

  /** True for the first member, which leads ballot 0 of every transaction. */
  get isFirst(): boolean {
    return this.#index === 0;
  }

  protected createAcceptor(): Acceptor {
    return new Acceptor();
  }

  protected override replay(records: readonly CoordinatorRecord[]): void {
    super.replay(records);
    this.outcomes.clear();
    this.races.clear();
    this.#ballotZeroAccepts.clear();
    this.#pendingTakeovers.clear();
    // An `end` record implies commit, because only commits are acknowledged and then ended.
    for (const { kind, gid } of records) if (kind === 'end') this.outcomes.set(gid, 'commit');
  }

  /** Any member may take a transaction over at any time, so acceptors keep all their records. */
  protected override countLiveEntries(): number {
    return Infinity;
  }

  /** A transaction that this member has forgotten may still be open at another. */
  protected override listFinished(): Record<string, never> {
    return {};
  }

  protected override replayAcceptor(record: AcceptorRecord): void {
    this.acceptor.redo(record);
  }

  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as PaxosMessage;
    switch (message.type) {
      case 'Vote':
        this.#onVote(from, message);
        break;
      case 'Inquiry':
        this.#onInquiry(from, message);
        break;
      case 'Phase1a':
        this.#phase1a(from, message);
        break;
      case 'Phase1b':
        this.#phase1b(from, message);
        break;
      case 'Phase2a':
        this.#phase2a(from, message);
        break;
      case 'Accepted':
        this.#onAccepted(from, message);
        break;
      default:
        super.receive(from, received, replyTo);
    }
  }

  protected override timeout(purpose: string, gid: string): void {
    const participants = this.#pendingTakeovers.get(gid);
    const race = this.races.get(gid);
    if (purpose === 'takeover' && participants !== undefined) this.takeOver(gid, participants);
    else if (purpose === 'ballot' && race !== undefined) {
      this.races.delete(gid);
      this.takeOver(gid, race.participants);
    } else super.timeout(purpose, gid);
  }

  /**
   * Handles a vote. Once all votes have arrived, phase 2b of ballot 0 takes one forced write and
   * one message to the leader.
   */
  #onVote(from: NodeId, { gid, vote, participants }: ProposedVote): void {
    const complete = this.acceptor.propose(gid, from, vote, participants);
    const transaction = this.transactions.get(gid);
    // Only the participant itself can propose yes in its instance, so its no vote decides the
    // transaction.
    if (vote === 'no' && transaction?.state === 'voting') {
      takeVotes(transaction, this.acceptor.proposals(gid));
      this.decide(transaction, 'abort', 'a participant voted no');
    }
    if (!complete) return;
    const votes = this.acceptor.proposals(gid);
    if (countVotes(votes, 'readOnly') === votes.length) {
      // All participants are read-only, so none is waiting for an outcome and no consensus is
      // needed.
      if (transaction?.state === 'voting') this.#decideAs(transaction, 'commit', votes);
      return;
    }
    this.#accept({ kind: 'accepted', gid, ballot: 0, participants, votes }, this.leaderOfZero());
  }

  protected leaderOfZero(): NodeId {
    return this.group[0]!;
  }

  #accept(record: AcceptorRecord, leader: NodeId): void {
    const { gid, ballot } = record;
    this.acceptor.redo(record);
    this.log.append(record);
    this.force(() => {
      this.#sendTo(leader, { type: 'Accepted', gid, ballot });
    });
  }

  /**
   * The leader must not abort unilaterally when votes are missing, because other acceptors may have
   * accepted all of them.
   */
  protected override votesOverdue({ gid, participants }: Transaction): void {
    this.takeOver(gid, participants);
  }

  #onInquiry(from: NodeId, { gid, participants }: GroupInquiry): void {
    const outcome = this.outcomes.get(gid);
    if (outcome !== undefined) {
      this.sendDecision(
        from,
        gid,
        outcome,
        this.transactions.get(gid)?.unacked.includes(from) === true,
        false,
      );
      return;
    }
    // This member is already working on the transaction and will send the outcome.
    if (this.transactions.has(gid) || this.races.has(gid) || this.#pendingTakeovers.has(gid))
      return;
    this.#pendingTakeovers.set(gid, participants);
    this.env.setTimer(`takeover:${gid}`, 1 + this.#index * this.#takeoverUs);
  }

  /**
   * Starts phase 1 with a new ballot that is unique to this member and higher than any that it has
   * promised.
   */
  protected takeOver(gid: string, participants: readonly NodeId[]): void {
    this.#pendingTakeovers.delete(gid);
    if (this.outcomes.has(gid) || this.races.has(gid)) return;
    const size = this.group.length;
    const round = Math.floor(this.acceptor.promised(gid) / size) + 1;
    const race = new BallotRace(round * size + this.#index, participants);
    const { ballot } = race;
    this.races.set(gid, race);
    this.env.mark('takeover', { gid, ballot });
    const record: AcceptorRecord = { kind: 'promised', gid, ballot };
    this.acceptor.redo(record);
    this.log.append(record);
    this.log.force(() => {
      for (const member of this.group)
        if (member !== this.env.id) this.#sendTo(member, { type: 'Phase1a', gid, ballot });
      this.#phase1b(this.env.id, this.#promise(gid, ballot));
    });
    this.env.setTimer(`ballot:${gid}`, (this.#index + 2) * this.#takeoverUs);
  }

  #promise(gid: string, ballot: number): Phase1b {
    return { type: 'Phase1b', gid, ballot, accepted: this.acceptor.accepted(gid) };
  }

  #phase1a(from: NodeId, { gid, ballot }: Phase1a): void {
    if (!this.acceptor.mayPromise(gid, ballot)) return;
    const record: AcceptorRecord = { kind: 'promised', gid, ballot };
    this.acceptor.redo(record);
    this.log.append(record);
    this.beforePromise(() => {
      this.#sendTo(from, this.#promise(gid, ballot));
    });
  }

  /** A promise must be durable before it is sent. */
  protected beforePromise(then: () => void): void {
    this.log.force(then);
  }

  #phase1b(from: NodeId, { gid, ballot, accepted }: Phase1b): void {
    const race = this.races.get(gid);
    if (race?.ballot !== ballot || race.proposal !== null) return;
    race.promises.set(from, accepted);
    if (race.promises.size < this.quorum()) return;
    race.proposal = this.choose(race);
    const { participants, proposal: votes } = race;
    const proposal: Phase2a = { type: 'Phase2a', gid, ballot, participants, votes };
    for (const member of this.group) this.#sendTo(member, proposal);
  }

  protected quorum(): number {
    return this.faults + 1;
  }

  /**
   * Proposes the votes accepted in the highest ballot. Only if there are none is the leader free to
   * choose abort.
   */
  protected choose(race: BallotRace): Votes {
    return race.latest() ?? race.participants.map((node) => [node, 'no'] as const);
  }

  #phase2a(from: NodeId, { gid, ballot, participants, votes }: Phase2a): void {
    if (this.acceptor.mayAccept(gid, ballot))
      this.#accept({ kind: 'accepted', gid, ballot, participants, votes }, from);
  }

  #onAccepted(from: NodeId, { gid, ballot }: Accepted): void {
    const transaction = this.transactions.get(gid);
    if (ballot === 0) {
      const zero = this.#ballotZeroAccepts.get(gid) ?? [];
      addUnique(zero, from);
      this.#ballotZeroAccepts.set(gid, zero);
      if (zero.length >= this.quorum() && transaction !== undefined)
        this.#onChosen(gid, transaction.participants, this.acceptor.proposals(gid));
      return;
    }
    const race = this.races.get(gid);
    if (race?.ballot !== ballot || race.proposal === null) return;
    race.accepts.add(from);
    if (race.accepts.size >= this.quorum()) this.#onChosen(gid, race.participants, race.proposal);
  }

  /**
   * Decides the transaction once a majority has persisted the votes. No later failure can change
   * the outcome.
   */
  #onChosen(gid: string, participants: readonly NodeId[], votes: Votes): void {
    this.races.delete(gid);
    this.#ballotZeroAccepts.delete(gid);
    this.env.cancelTimer(`ballot:${gid}`);
    if (this.outcomes.has(gid)) return;
    const outcome = countVotes(votes, 'no') > 0 ? 'abort' : 'commit';
    const running = this.transactions.get(gid);
    if (running !== undefined && isDecided(running)) return;
    const transaction = running ?? this.createDecided(gid, participants, outcome);
    this.transactions.set(gid, transaction);
    this.#decideAs(transaction, outcome, votes);
  }

  #decideAs(transaction: Transaction, outcome: Outcome, votes: Votes): void {
    // A ballot may have chosen no for a participant without its knowledge, so on abort every
    // participant must be notified.
    if (transaction.votes.size > 0) transaction.votes.clear();
    if (outcome === 'commit') takeVotes(transaction, votes);
    this.decide(transaction, outcome, outcome === 'abort' ? 'votes are missing' : '');
  }

  protected override decide(transaction: Transaction, outcome: Outcome, reason: string): void {
    if (transaction.votesRequested) this.outcomes.set(transaction.gid, outcome);
    super.decide(transaction, outcome, reason);
  }

  /** No decision record is needed, because the acceptors already store the decision. */
  protected override logDecision(
    transaction: Transaction,
    outcome: Outcome,
    _participants: readonly NodeId[],
    then: () => void,
  ): void {
    transaction.logged = outcome === 'commit';
    then();
  }

  #sendTo(to: NodeId, message: PaxosMessage): void {
    // A member delivers to its own acceptor directly, without a network message.
    if (to === this.env.id) this.receive(to, message, 0);
    else this.emit(to, message);
  }
}

function takeVotes(transaction: Transaction, votes: Votes): void {
  for (let i = 0; i < votes.length; i += 1) transaction.votes.set(votes[i]![0], votes[i]![1]);
}
