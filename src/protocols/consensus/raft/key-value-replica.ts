import type { NodeId } from '../../../sim/engine/env.ts';
import { INNER_STATE } from '../../../sim/engine/inner-state.ts';
import { Numbered } from '../../../sim/engine/numbered.ts';
import {
  KeyValueMachine,
  Reads,
  type ApplyResult,
  type Caller,
  type ClientReply,
  type ClientRequest,
  type ForwardReply,
  type PendingRead,
} from '../key-value/index.ts';
import type { Entry } from './entry.ts';
import type { AdminRequest, RaftMessage, ReadIndexReply, ReadIndexRequest } from './messages.ts';
import { Raft } from './raft.ts';

/** A command in the log whose caller waits for it to be applied. */
interface WaitingCommand {
  readonly caller: Caller;
  readonly entry: Entry;
}

/** A Raft server that replicates keys and values, and what its clients see of it (Raft §8, dissertation §6). */
export class KeyValueReplica extends Raft {
  declare machine: KeyValueMachine;
  readonly reads = new Reads();
  /** On a leader: commands in the log whose callers wait for them to be applied, by index. */
  #waiting = new Numbered<WaitingCommand>();
  /** On a follower: reads whose index was asked of the leader, by ticket. */
  readonly #asked = new Map<number, PendingRead>();
  /** On a follower: the clients behind the requests passed on, by ticket. */
  readonly #forwarded = new Map<number, Caller>();
  #lastTicket = 1;

  override [INNER_STATE](): unknown {
    const waiting = this.#waiting.entries();
    return [super[INNER_STATE](), waiting, this.#asked, this.#forwarded, this.#lastTicket];
  }

  protected override createMachine(): KeyValueMachine {
    return new KeyValueMachine(this.config.sessionExpiryUs);
  }

  // --- What clients, operators and forwarding servers send ---

  override step(from: NodeId, message: RaftMessage, replyTo = 0): void {
    switch (message.type) {
      case 'ClientRequest':
        if (!this.inert) this.serve({ from, replyTo, ticket: 0 }, message);
        break;
      case 'ForwardRequest':
        if (!this.inert) this.serve({ from, replyTo, ticket: message.ticket }, message.request);
        break;
      case 'ForwardReply':
        this.onForwardReply(message);
        break;
      case 'ReadIndexRequest':
        this.onReadIndexRequest(from, message);
        break;
      case 'ReadIndexReply':
        this.onReadIndexReply(message);
        break;
      case 'TransferLeadership':
      case 'ChangeMembership':
      case 'LeaveJoint':
        this.onAdminRequest({ from, replyTo, ticket: 0 }, message);
        break;
      case 'ClientReply':
        // The call that it answers is over.
        break;
      case 'RequestVote':
      case 'RequestVoteReply':
      case 'RequestPreVote':
      case 'RequestPreVoteReply':
      case 'AppendEntries':
      case 'AppendEntriesReply':
      case 'InstallSnapshot':
      case 'InstallSnapshotReply':
      case 'TimeoutNow':
        super.step(from, message);
        return;
    }
    this.syncWrites();
  }

  protected serve(caller: Caller, request: ClientRequest): void {
    const read = request.f === 'read' && this.config.reads !== 'log';
    if (read && this.config.reads === 'anyLocal')
      this.serveRead(caller, request.key, this.observer?.acknowledgedIndex() ?? 0, false);
    else if (this.role === 'leader') {
      if (read) this.leaderRead(caller, request.key);
      else this.proposeCommand(caller, request);
    } else if (read && this.config.followerReads) this.followerRead(caller, request.key);
    else if (this.mayForward(caller)) this.#forward(caller, request);
    else this.answer(caller, 'notLeader', null);
  }

  /** "If command received from client: append entry to local log, respond after entry applied" (Raft Figure 2). */
  protected proposeCommand(caller: Caller, request: ClientRequest): void {
    if (!this.acceptsProposals()) {
      this.answer(caller, 'busy', null);
      return;
    }
    const { session, sequence, f, key, value } = request;
    const entry = this.propose({ command: { session, sequence, f, key, value }, membership: null });
    this.observer?.proposed(entry, request);
    this.#waiting.set(entry.index, { caller, entry });
  }

  /** Not while leadership is being handed over, and not when too much is waiting for a quorum. */
  protected acceptsProposals(): boolean {
    return (
      this.transferTarget === null &&
      this.log.lastIndex - this.commitIndex < this.config.uncommittedEntries
    );
  }

  /** "Respond after entry applied to state machine" (Raft Figure 2). */
  protected override tellApplied(entry: Entry, result: ApplyResult): void {
    const waiting = this.#waiting.take(entry.index);
    if (waiting !== undefined) {
      if (this.answersEntry(waiting.entry, entry)) {
        this.observer?.acknowledged(this, entry.index, waiting.entry);
        this.answer(waiting.caller, result.status, result.value);
      } else this.answer(waiting.caller, 'unknown', null);
    }
  }

  /** The index alone does not tell: after a change of leaders another's command may stand there. */
  protected answersEntry(proposed: Entry, applied: Entry): boolean {
    return proposed === applied;
  }

  /** Commands of a deposed leader may or may not be committed by its successor. */
  protected abandonWaiting(): void {
    if (this.#waiting.size === 0) return;
    const waiting = this.#waiting.entries();
    this.#waiting = new Numbered();
    for (const [, { caller }] of waiting) this.answer(caller, 'unknown', null);
  }

  protected mayForward(caller: Caller): boolean {
    return this.config.requests === 'forward' && caller.ticket === 0 && this.leaderId !== null;
  }

  #forward(caller: Caller, request: ClientRequest): void {
    const ticket = this.newTicket();
    this.#forwarded.set(ticket, caller);
    this.transmit(this.leaderId!, { type: 'ForwardRequest', ticket, request });
  }

  protected onForwardReply(message: ForwardReply): void {
    const caller = this.#forwarded.get(message.ticket);
    if (caller === undefined) return;
    this.#forwarded.delete(message.ticket);
    this.answer(caller, message.reply.status, message.reply.value);
  }

  protected answer(caller: Caller, status: ClientReply['status'], value: unknown): void {
    const reply: ClientReply = { type: 'ClientReply', status, value, leader: this.leaderId };
    if (caller.ticket === 0) this.port.reply(caller.from, caller.replyTo, reply);
    else this.transmit(caller.from, { type: 'ForwardReply', ticket: caller.ticket, reply });
  }

  protected onAdminRequest(caller: Caller, request: AdminRequest): void {
    if (this.role !== 'leader') this.answer(caller, 'notLeader', null);
    else if (request.type === 'TransferLeadership')
      this.answer(caller, this.transferLeadership(request.target) ? 'ok' : 'busy', null);
    else {
      const refusal =
        request.type === 'LeaveJoint'
          ? this.leaveJoint()
          : this.changeMembership(request.voters, request.learners);
      this.answer(caller, refusal === null ? 'ok' : 'busy', refusal);
    }
  }

  protected override leadershipWon(): void {
    this.reads.begin();
    super.leadershipWon();
  }

  /** Whoever waits for this leader is told to look for the next. */
  protected override leadershipLost(): void {
    super.leadershipLost();
    for (const read of this.reads.takeAll()) this.refuseRead(read);
    this.abandonWaiting();
  }

  protected override leaderApplied(): void {
    this.releaseWaitingReads();
    super.leaderApplied();
  }

  protected override advanceCommit(index: number, counted: boolean): void {
    super.advanceCommit(index, counted);
    if (this.#asked.size > 0) this.serveAskedReads();
  }

  /** The leader that was asked may be gone: clients whose requests were passed to it ask again by themselves. */
  protected override electionTimedOut(): void {
    if (this.#asked.size > 0) this.dropAskedReads();
    if (this.#forwarded.size > 0) this.#forwarded.clear();
    super.electionTimedOut();
  }

  // --- Reads that do not go through the log, and are still never stale (§8, dissertation §6.4) ---

  /** A client's read at the leader. */
  protected leaderRead(caller: Caller, key: string | null): void {
    const read = this.#newRead(caller, key);
    if (this.readsUnchecked()) this.finishRead(read, this.lastApplied, false);
    else if (this.config.reads === 'lease' && this.knowsCommitted() && this.leaseHolds())
      this.finishRead(read, this.commitIndex, true);
    else {
      this.reads.add(read);
      if (this.knowsCommitted()) this.#register(read);
    }
  }

  #newRead(caller: Caller, key: string | null): PendingRead {
    const floor = this.observer?.acknowledgedIndex() ?? 0;
    return { caller, key, floor, round: 0, readIndex: 0 };
  }

  /** Config `reads: leaderLocal` answers from whatever this server has: stale when it was deposed unnoticed. */
  protected readsUnchecked(): boolean {
    return this.config.reads === 'leaderLocal' || this.config.reads === 'anyLocal';
  }

  /** Until an entry of its own term is committed a leader's commit index may be behind (dissertation §6.4, step 1). */
  protected knowsCommitted(): boolean {
    return this.hasCommittedInTerm();
  }

  /** Saves the commit index and waits for a round of messages begun no earlier than now (steps 2 and 3). */
  #register(read: PendingRead): void {
    read.readIndex = this.commitIndex;
    read.round = this.round + 1;
    if (this.reads.openRound === 0) this.#confirmLeadership();
  }

  /** Sends a round of messages now; at most one such round is unanswered, later reads share the next. */
  #confirmLeadership(): void {
    this.startRound();
    this.reads.openRound = this.round;
    const { peers } = this;
    for (let at = 0; at < peers.length; at += 1)
      this.sendHeartbeat(peers[at]!, this.progress[peers[at]!]!);
    this.roundAnswered();
  }

  /** With leases it counts when a round began. */
  protected override startRound(): void {
    super.startRound();
    if (this.config.reads === 'lease') this.reads.roundBegan(this.round, this.port.monotonicUs());
  }

  /** Reads that waited for the rounds which a quorum has now answered are released, and the lease is extended. */
  protected override roundAnswered(): void {
    if (this.reads.idle) return;
    const confirmed = this.confirmedRound();
    const sentUs = this.reads.takeRoundStart(confirmed);
    if (sentUs !== null) this.reads.leaseStartUs = this.leaseStart(sentUs);
    if (confirmed >= this.reads.openRound) this.reads.openRound = 0;
    const released = this.reads.takeConfirmed(confirmed);
    for (let at = 0; at < released.length; at += 1)
      this.finishRead(released[at]!, released[at]!.readIndex, false);
    if (this.reads.openRound === 0 && this.reads.waitsForRound) this.#confirmLeadership();
  }

  /** An entry of the own term was committed: reads that waited for it may now be given an index. */
  protected releaseWaitingReads(): void {
    if (this.reads.idle || !this.knowsCommitted()) return;
    const waiting = this.reads.withoutIndex();
    for (let at = 0; at < waiting.length; at += 1) this.#register(waiting[at]!);
  }

  /**
   * No other leader can have been elected while a quorum still protects this one: they do so for the minimum election
   * timeout of their clocks, so this one counts on less, by both clocks' worst drift (dissertation §6.4.1).
   */
  protected leaseHolds(): boolean {
    return (
      !this.leaseRevoked() &&
      this.port.monotonicUs() < this.reads.leaseStartUs + this.leaseLengthUs()
    );
  }

  /** Whoever is told to campaign is voted for although a leader is heard. */
  protected leaseRevoked(): boolean {
    return this.toldToCampaign;
  }

  /** The lease counts from when the confirmed round was sent, never from when its answers came. */
  protected leaseStart(roundSentUs: number): number {
    return roundSentUs;
  }

  protected leaseLengthUs(): number {
    const { electionTimeoutMinUs, clockDriftPpm } = this.config;
    return Math.floor(
      (electionTimeoutMinUs * (1_000_000 - clockDriftPpm)) / (1_000_000 + clockDriftPpm),
    );
  }

  /** Answers a read whose index is known and confirmed; a leader has always applied what it committed. */
  protected finishRead(read: PendingRead, readIndex: number, leased: boolean): void {
    if (read.key === null)
      this.transmit(read.caller.from, {
        type: 'ReadIndexReply',
        term: this.currentTerm,
        ticket: read.caller.ticket,
        readIndex,
      });
    else this.serveRead(read.caller, read.key, read.floor, leased);
  }

  protected serveRead(caller: Caller, key: string, floor: number, leased: boolean): void {
    this.observer?.readServed(this, key, this.lastApplied, floor, leased);
    this.observer?.acknowledged(this, this.lastApplied, null);
    this.answer(caller, 'ok', this.machine.read(key));
  }

  protected refuseRead(read: PendingRead): void {
    if (read.key !== null) this.answer(read.caller, 'notLeader', null);
  }

  /** A client's read at a follower: the leader gives the index, this server the value (dissertation §6.4). */
  protected followerRead(caller: Caller, key: string): void {
    if (this.leaderId === null) {
      this.answer(caller, 'notLeader', null);
      return;
    }
    const ticket = this.newTicket();
    this.#asked.set(ticket, this.#newRead(caller, key));
    this.sendOfTerm(this.leaderId, {
      type: 'ReadIndexRequest',
      term: this.currentTerm,
      ticket,
    });
  }

  /** Never used twice, not even after a restart: a late answer must not release a newer read (etcd raft#397). */
  protected newTicket(): number {
    this.#lastTicket += 1;
    return this.port.incarnation * 0x1_0000_0000 + this.#lastTicket;
  }

  protected onReadIndexRequest(from: NodeId, request: ReadIndexRequest): void {
    this.observeTerm(request.term);
    if (this.role === 'leader') this.leaderRead({ from, replyTo: 0, ticket: request.ticket }, null);
  }

  protected onReadIndexReply(reply: ReadIndexReply): void {
    this.observeTerm(reply.term);
    const read = this.#asked.get(reply.ticket);
    if (read === undefined || reply.readIndex === 0) return;
    read.readIndex = reply.readIndex;
    this.serveAskedReads();
  }

  /** "Wait for the state machine to advance at least as far as the readIndex" (dissertation §6.4, step 4). */
  protected serveAskedReads(): void {
    for (const [ticket, read] of this.#asked)
      if (read.readIndex > 0 && this.hasApplied(read.readIndex)) {
        this.#asked.delete(ticket);
        this.serveRead(read.caller, read.key!, read.floor, false);
      }
  }

  protected hasApplied(readIndex: number): boolean {
    return this.lastApplied >= readIndex;
  }

  /** The leader may be gone: the clients are told to try again. */
  protected dropAskedReads(): void {
    for (const read of this.#asked.values()) this.refuseRead(read);
    this.#asked.clear();
  }
}
