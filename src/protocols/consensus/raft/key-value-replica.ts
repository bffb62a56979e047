import {
  CHECK_INVARIANTS,
  INNER_STATE,
  invariant,
  SequenceMap,
  type NodeId,
} from '../../../sim/index.ts';
import {
  KeyValueMachine,
  ReadQueue,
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

/** A command in the log whose caller is waiting for it to be applied. */
interface WaitingCommand {
  readonly caller: Caller;
  readonly entry: Entry;
}

/**
 * Raft server that replicates a key-value store and handles client requests (Raft §8; dissertation
 * §6).
 */
export class KeyValueReplica extends Raft {
  declare machine: KeyValueMachine;
  readonly reads = new ReadQueue();
  /** The leader's waiting commands, by log index. */
  #waiting = new SequenceMap<WaitingCommand>();
  /** Reads for which this follower has requested a read index, by ticket. */
  readonly #followerReads = new Map<number, PendingRead>();
  /** Callers of the requests that this follower has forwarded, by ticket. */
  readonly #forwarded = new Map<number, Caller>();
  #lastTicket = 1;
  /** The tickets that were open when the expiry timer was set. It runs unless this is empty. */
  #expiringTickets: number[] = [];

  override [INNER_STATE](): unknown {
    const waiting = this.#waiting.entries();
    return [
      super[INNER_STATE](),
      waiting,
      this.#followerReads,
      this.#forwarded,
      this.#lastTicket,
      this.#expiringTickets,
    ];
  }

  protected override createMachine(): KeyValueMachine {
    return new KeyValueMachine(this.config.sessionExpiryUs);
  }

  countPendingRequests(): number {
    return this.#waiting.size + this.reads.size + this.#followerReads.size + this.#forwarded.size;
  }

  // --- Requests from clients, operators and forwarding servers ---

  override step(from: NodeId, message: RaftMessage, replyTo = 0): void {
    if (!this.acceptsMessages()) return;
    switch (message.type) {
      case 'ClientRequest':
        this.serve({ from, replyTo, ticket: 0 }, message);
        break;
      case 'ForwardRequest':
        this.serve({ from, replyTo, ticket: message.ticket }, message.request);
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
        // This is a late reply to a call that has already ended.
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

  override timeout(timer: string): void {
    if (timer === 'tickets') this.expireTickets();
    else super.timeout(timer);
  }

  /** Forgets the requests whose reply from the leader was lost. Their clients have timed out. */
  protected expireTickets(): void {
    for (const ticket of this.#expiringTickets.splice(0)) {
      this.#forwarded.delete(ticket);
      this.#followerReads.delete(ticket);
    }
    this.#scheduleTicketExpiry();
  }

  #scheduleTicketExpiry(): void {
    if (this.#expiringTickets.length > 0) return;
    this.#expiringTickets = [...this.#forwarded.keys(), ...this.#followerReads.keys()];
    if (this.#expiringTickets.length > 0)
      this.port.setTimer('tickets', this.config.attemptTimeoutUs);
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
    else this.reply(caller, 'notLeader', null);
  }

  /**
   * "If command received from client: append entry to local log, respond after entry applied" (Raft
   * Figure 2).
   */
  protected proposeCommand(caller: Caller, request: ClientRequest): void {
    if (!this.acceptsProposals()) {
      this.reply(caller, 'busy', null);
      return;
    }
    const { session, sequence, f, key, value } = request;
    const entry = this.propose({ command: { session, sequence, f, key, value }, membership: null });
    this.observer?.proposed(entry, request);
    this.#waiting.set(entry.index, { caller, entry });
  }

  /**
   * Proposals are rejected during a leadership transfer and when too many entries are uncommitted.
   */
  protected acceptsProposals(): boolean {
    return (
      this.transferTarget === null &&
      this.log.lastIndex - this.commitIndex < this.config.uncommittedEntries
    );
  }

  /** "Respond after entry applied to state machine" (Raft Figure 2). */
  protected override notifyApplied(entry: Entry, result: ApplyResult): void {
    const waiting = this.#waiting.take(entry.index);
    if (waiting !== undefined) {
      if (this.isProposedEntry(waiting.entry, entry)) {
        this.observer?.acknowledged(this, entry.index, waiting.entry);
        this.reply(waiting.caller, result.status, result.value);
      } else this.reply(waiting.caller, 'unknown', null);
    }
  }

  /**
   * The index is not enough to match a response: after a leader change it may hold another command.
   */
  protected isProposedEntry(proposed: Entry, applied: Entry): boolean {
    return proposed === applied;
  }

  /**
   * The next leader may or may not commit a deposed leader's commands, so their outcome is unknown.
   */
  protected abandonWaiting(): void {
    if (this.#waiting.size === 0) return;
    const waiting = this.#waiting.entries();
    this.#waiting = new SequenceMap();
    for (const [, { caller }] of waiting) this.reply(caller, 'unknown', null);
  }

  protected mayForward(caller: Caller): boolean {
    return this.config.requests === 'forward' && caller.ticket === 0 && this.leaderId !== null;
  }

  #forward(caller: Caller, request: ClientRequest): void {
    const ticket = this.newTicket();
    this.#forwarded.set(ticket, caller);
    this.#scheduleTicketExpiry();
    this.transmit(this.leaderId!, { type: 'ForwardRequest', ticket, request });
  }

  protected onForwardReply(message: ForwardReply): void {
    const caller = this.#forwarded.get(message.ticket);
    if (caller === undefined) return;
    this.#forwarded.delete(message.ticket);
    this.reply(caller, message.reply.status, message.reply.value);
  }

  protected reply(caller: Caller, status: ClientReply['status'], value: unknown): void {
    const reply: ClientReply = { type: 'ClientReply', status, value, leader: this.leaderId };
    if (caller.ticket === 0) this.port.reply(caller.from, caller.replyTo, reply);
    else this.transmit(caller.from, { type: 'ForwardReply', ticket: caller.ticket, reply });
  }

  protected onAdminRequest(caller: Caller, request: AdminRequest): void {
    if (this.role !== 'leader') this.reply(caller, 'notLeader', null);
    else if (request.type === 'TransferLeadership')
      this.reply(caller, this.transferLeadership(request.target) ? 'ok' : 'busy', null);
    else {
      const rejection =
        request.type === 'LeaveJoint'
          ? this.leaveJoint()
          : this.changeMembership(request.voters, request.learners);
      this.reply(caller, rejection === null ? 'ok' : 'busy', rejection);
    }
  }

  protected override leadershipWon(): void {
    this.reads.begin();
    super.leadershipWon();
  }

  /** Fails all waiting requests, so that their clients look for the next leader. */
  protected override leadershipLost(): void {
    super.leadershipLost();
    for (const read of this.reads.takeAll()) this.rejectRead(read);
    this.abandonWaiting();
  }

  protected override leaderApplied(): void {
    if (this.hasAppliedCommitted()) this.releaseWaitingReads();
    super.leaderApplied();
  }

  protected override advanceCommit(index: number, counted: boolean): void {
    super.advanceCommit(index, counted);
    if (this.#followerReads.size > 0) this.serveFollowerReads();
  }

  /** Drops the requests that wait for the leader, which may be down. The clients will retry. */
  protected override electionTimedOut(): void {
    if (this.#followerReads.size > 0) this.dropFollowerReads();
    if (this.#forwarded.size > 0) this.#forwarded.clear();
    super.electionTimedOut();
  }

  // --- Linearizable reads that bypass the log (§8; dissertation §6.4) ---

  /** Handles a read on the leader. `key` is null if a follower only requests the read index. */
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

  /** `leaderLocal` and `anyLocal` reads use local state, which is stale on a deposed leader. */
  protected readsUnchecked(): boolean {
    return this.config.reads === 'leaderLocal' || this.config.reads === 'anyLocal';
  }

  /**
   * A leader's commit index may be stale until it has committed an entry in its term (dissertation
   * §6.4, step 1).
   */
  protected knowsCommitted(): boolean {
    return this.hasCommittedInTerm();
  }

  /**
   * Saves the commit index as the read index and waits for the next heartbeat round (steps 2 and
   * 3).
   */
  #register(read: PendingRead): void {
    read.readIndex = this.commitIndex;
    read.round = this.round + 1;
    if (this.reads.openRound === 0) this.confirmLeadership();
  }

  /**
   * Starts a heartbeat round now. At most one such round is in flight, and later reads share the
   * next.
   */
  protected confirmLeadership(): void {
    this.startRound();
    this.reads.openRound = this.round;
    const { peers } = this;
    for (let i = 0; i < peers.length; i += 1)
      this.sendHeartbeat(peers[i]!, this.progress[peers[i]!]!);
    this.onRoundAcknowledged();
  }

  /** Also records the round's start time, from which a lease is measured. */
  protected override startRound(): void {
    super.startRound();
    if (this.config.reads === 'lease') this.reads.roundBegan(this.round, this.port.monotonicUs());
  }

  /** Releases the reads whose round a quorum has now acknowledged, and extends the lease. */
  protected override onRoundAcknowledged(): void {
    if (this.reads.idle) return;
    const confirmed = this.confirmedRound();
    const sentUs = this.reads.takeRoundStart(confirmed);
    if (sentUs !== null) this.reads.leaseStartUs = this.leaseStart(sentUs);
    if (confirmed >= this.reads.openRound) this.reads.openRound = 0;
    const released = this.reads.takeConfirmed(confirmed);
    for (let i = 0; i < released.length; i += 1)
      this.finishRead(released[i]!, released[i]!.readIndex, false);
    if (this.reads.openRound === 0 && this.reads.waitsForRound) this.confirmLeadership();
  }

  /**
   * The state machine must reach the read index before a read is served (dissertation §6.4, step
   * 4). It lags only while a batch is being applied, and a single voter confirms a read at once.
   */
  protected hasAppliedCommitted(): boolean {
    return this.lastApplied >= this.commitIndex;
  }

  /** Assigns a read index to the reads that were waiting for the first commit of this term. */
  protected releaseWaitingReads(): void {
    if (this.reads.idle || !this.knowsCommitted()) return;
    const waiting = this.reads.withoutIndex();
    for (let i = 0; i < waiting.length; i += 1) this.#register(waiting[i]!);
  }

  /**
   * Returns true while no other leader can have been elected. Followers withhold their votes for
   * the minimum election timeout on their own clocks, so the lease is shorter than that by the
   * worst-case drift of both clocks (dissertation §6.4.1).
   */
  protected leaseHolds(): boolean {
    return (
      !this.leaseRevoked() &&
      this.port.monotonicUs() < this.reads.leaseStartUs + this.leaseLengthUs()
    );
  }

  /**
   * TimeoutNow revokes the lease, because the election that it starts bypasses leader stickiness.
   */
  protected leaseRevoked(): boolean {
    return this.sentTimeoutNow;
  }

  /** The lease starts when the confirmed round was sent, not when its acknowledgements arrived. */
  protected leaseStart(roundSentUs: number): number {
    return roundSentUs;
  }

  protected leaseLengthUs(): number {
    const { electionTimeoutMinUs, clockDriftPpm } = this.config;
    return Math.floor(
      (electionTimeoutMinUs * (1_000_000 - clockDriftPpm)) / (1_000_000 + clockDriftPpm),
    );
  }

  /** Completes a read whose index is confirmed. */
  protected finishRead(read: PendingRead, readIndex: number, leased: boolean): void {
    if (CHECK_INVARIANTS) invariant(readIndex <= this.lastApplied, 'readIndex <= lastApplied');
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
    this.steps?.readServed(key, leased);
    this.observer?.acknowledged(this, this.lastApplied, null);
    this.reply(caller, 'ok', this.machine.read(key));
  }

  protected rejectRead(read: PendingRead): void {
    if (read.key !== null) this.reply(read.caller, 'notLeader', null);
  }

  /**
   * Handles a read on a follower, which gets the read index from the leader and serves the value
   * itself (dissertation §6.4).
   */
  protected followerRead(caller: Caller, key: string): void {
    if (this.leaderId === null) {
      this.reply(caller, 'notLeader', null);
      return;
    }
    const ticket = this.newTicket();
    this.#followerReads.set(ticket, this.#newRead(caller, key));
    this.#scheduleTicketExpiry();
    this.sendWhenTermDurable(this.leaderId, {
      type: 'ReadIndexRequest',
      term: this.currentTerm,
      ticket,
    });
  }

  /**
   * Tickets are unique across restarts, so that a late response cannot release a newer read (etcd
   * raft#397).
   */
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
    const read = this.#followerReads.get(reply.ticket);
    if (read === undefined || reply.readIndex === 0) return;
    read.readIndex = reply.readIndex;
    this.serveFollowerReads();
  }

  /**
   * "Wait for the state machine to advance at least as far as the readIndex" (dissertation §6.4,
   * step 4).
   */
  protected serveFollowerReads(): void {
    for (const [ticket, read] of this.#followerReads)
      if (read.readIndex > 0 && this.hasApplied(read.readIndex)) {
        this.#followerReads.delete(ticket);
        this.serveRead(read.caller, read.key!, read.floor, false);
      }
  }

  protected hasApplied(readIndex: number): boolean {
    return this.lastApplied >= readIndex;
  }

  /**
   * Rejects the pending follower reads so that the clients retry, because the leader may be down.
   */
  protected dropFollowerReads(): void {
    for (const read of this.#followerReads.values()) this.rejectRead(read);
    this.#followerReads.clear();
  }
}
