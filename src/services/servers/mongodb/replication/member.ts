// Overview: A member of a MongoDB replica set: elections, oplog replication, rollback and the
// commands that manage them. It does not extend the Raft server, because MongoDB's secondaries pull
// from any member, and entries are applied and passed on before they are durable or committed.
// https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/README.md

import {
  CHECK_INVARIANTS,
  getEpochMs,
  invariant,
  readDateMs,
  type NodeEnv,
  type NodeId,
} from '../../../../sim/index.ts';
import { Journal } from '../journal.ts';
import { Oplog, type OplogEntry } from '../oplog.ts';
import type { Effect } from '../store.ts';
import { Election } from './election.ts';
import { compareOpTimes, toOpTime } from './member-messages.ts';
import type { MemberMessage, MemberPayload, MemberState, Status } from './member-messages.ts';
import { OplogSync } from './oplog-sync.ts';

export interface MemberSettings {
  readonly replicaSet: string;
  readonly port: number;
  readonly electionTimeoutMs: number;
  readonly replicationLagMs: number;
  readonly rollbackMs: number;
}

export interface MemberListener {
  onWritable(isWritable: boolean): void;
  onRollback(): void;
  onCommit(): void;
}

const HEARTBEAT_TIMER = 'heartbeat';
const RECOVERY_TIMER = 'recovery';
const CATCH_UP_TIMER = 'catch-up';
/** The time in the state RECOVERING after a restart. */
const RECOVERY_US = 100_000;
/** MongoDB's defaults are 2 s and 10 s. */
const HEARTBEATS_PER_TIMEOUT = 5;

export class Member {
  readonly oplog: Oplog;
  readonly journal: Journal;
  readonly election: Election;
  readonly sync: OplogSync;
  readonly members: readonly NodeId[];
  readonly settings: MemberSettings;
  state: MemberState = 'RECOVERING';
  term = 1;
  clusterTime: bigint;
  /** False on a primary that is still catching up, or that is about to step down. */
  isWritable = false;
  isCatchingUp = false;
  isStopping = false;
  /** False after a restart, until the member learns the majority point. */
  hasMajorityPoint = false;
  /** Counts the times that the member stopped accepting writes, which interrupts operations. */
  interruptions = 0;
  readonly #env: NodeEnv;
  readonly #listener: MemberListener;
  readonly #peers = new Map<NodeId, { readonly status: Status; readonly heardUs: number }>();
  readonly #startedUs: number;
  #sequence = 0;

  constructor(
    env: NodeEnv,
    members: readonly NodeId[],
    settings: MemberSettings,
    listener: MemberListener,
  ) {
    this.#env = env;
    this.oplog = new Oplog(getEpochMs(env));
    this.clusterTime = this.oplog.last.time;
    this.#startedUs = env.monotonicUs();
    this.members = members;
    this.settings = settings;
    this.#listener = listener;
    this.journal = new Journal(env);
    this.election = new Election(this, env);
    this.sync = new OplogSync(this, env);
  }

  get nowMs(): number {
    return readDateMs(this.#env);
  }

  get majority(): number {
    return (this.members.length >> 1) + 1;
  }

  get electionTimeoutUs(): number {
    return this.settings.electionTimeoutMs * 1_000;
  }

  get heartbeatUs(): number {
    return Math.floor(this.electionTimeoutUs / HEARTBEATS_PER_TIMEOUT);
  }

  get status(): Status {
    const { id, incarnation } = this.#env;
    const { oplog, term, state } = this;
    this.#sequence += 1;
    return {
      id,
      incarnation,
      sequence: this.#sequence,
      term,
      state,
      isElectable: this.election.isElectable,
      written: toOpTime(oplog.last),
      applied: toOpTime(oplog.applied),
      durable: toOpTime(oplog.at(this.journal.durableIndex)!),
      source: this.sync.source,
    };
  }

  /** The other members whose heartbeats arrive. */
  get reachablePeers(): readonly Status[] {
    return this.#getPeersHeardWithin(2 * this.heartbeatUs);
  }

  get primary(): NodeId | null {
    if (this.state === 'PRIMARY') return this.#env.id;
    return this.reachablePeers.find((peer) => this.#isPrimary(peer))?.id ?? null;
  }

  start(): void {
    for (const entry of this.journal.load()) this.oplog.append(entry);
    this.sync.applyAll();
    this.clusterTime = this.oplog.last.time;
    this.term = Math.max(1, this.journal.votedTerm, this.oplog.last.term);
    if (this.#env.incarnation === 1) this.#startFormed();
    else this.#env.setTimer(RECOVERY_TIMER, RECOVERY_US);
    if (this.members.length > 1) this.#sendHeartbeats();
  }

  /** At the first boot, the first member is the primary without an election. */
  #startFormed(): void {
    this.state = 'SECONDARY';
    this.hasMajorityPoint = true;
    // A journal that exists already holds what the jobs wrote before a clean shutdown.
    if (this.oplog.last.index > 0) this.term += 1;
    this.oplog.commit(this.members.length === 1 ? this.oplog.last.index : 0);
    if (this.oplog.committed !== this.oplog.last) this.hasMajorityPoint = false;
    if (this.members[0] !== this.#env.id) {
      this.election.postpone();
      return;
    }
    this.state = 'PRIMARY';
    if (this.hasMajorityPoint) this.setWritable(true);
    else this.finishCatchUp();
  }

  send(to: NodeId, payload: MemberPayload): void {
    this.#env.send<MemberMessage>(to, { ...payload, status: this.status });
  }

  broadcast(payload: MemberPayload): void {
    for (const id of this.members) if (id !== this.#env.id) this.send(id, payload);
  }

  onMessage(from: NodeId, message: MemberMessage): void {
    this.#observe(from, message.status);
    if (message.type === 'fetch-oplog') this.sync.onFetch(from, message);
    else if (message.type === 'oplog-batch') this.sync.onBatch(from, message);
    else if (message.type === 'oplog-diverged') this.sync.onDiverged(from, message);
    else if (message.type === 'request-vote') this.election.onRequest(from, message);
    else if (message.type === 'vote') this.election.onVote(from, message);
    else if (message.type === 'step-up' && message.status.term === this.term)
      this.election.start(false);
    else if (message.type === 'update-position' && from === message.status.id) {
      // The primary may only be reachable through this member.
      const { primary } = this;
      if (primary !== null && primary !== this.#env.id) this.#env.send(primary, message);
    }
    this.#advance();
  }

  onTimer(name: string): boolean {
    if (name === HEARTBEAT_TIMER) this.#sendHeartbeats();
    else if (name === RECOVERY_TIMER) this.#finishRecovery();
    else if (name === CATCH_UP_TIMER) {
      if (this.isCatchingUp) this.finishCatchUp();
    } else if (
      !this.journal.onTimer(name) &&
      !this.election.onTimer(name) &&
      !this.sync.onTimer(name)
    )
      return false;
    this.#advance();
    return true;
  }

  onDurable(): void {
    this.reportPosition();
    this.#advance();
  }

  reportPosition(): void {
    if (this.sync.source !== null) this.send(this.sync.source, { type: 'update-position' });
  }

  /** Logs effects that the primary has applied. Without effects, the entry is a no-op. */
  write(effects: readonly Effect[], transaction: OplogEntry['transaction'] = null): OplogEntry {
    if (CHECK_INVARIANTS) invariant(this.state === 'PRIMARY', 'MongoDB: only a primary writes');
    const wallMs = this.nowMs;
    const second = BigInt(Math.floor(wallMs / 1_000)) << 32n;
    if (second > this.clusterTime) this.clusterTime = second;
    this.clusterTime += BigInt(Math.max(1, effects.length));
    const index = this.oplog.last.index + 1;
    const entry = { index, term: this.term, time: this.clusterTime, wallMs, effects, transaction };
    this.oplog.appendApplied(entry);
    this.journal.write(entry);
    this.sync.serveFetches();
    return entry;
  }

  /** Appends an entry from the sync source. */
  receive(entry: OplogEntry): void {
    this.oplog.append(entry);
    this.journal.write(entry);
    this.observeTime(entry.time);
  }

  observeTime(time: bigint): void {
    if (time > this.clusterTime) this.clusterTime = time;
  }

  observeTerm(term: number): void {
    if (term <= this.term) return;
    this.term = term;
    if (this.state === 'PRIMARY') this.stepDown();
    else this.election.postpone();
  }

  commit(index: number): void {
    if (index <= this.oplog.committed.index) return;
    this.oplog.commit(index);
    this.hasMajorityPoint = true;
    this.#listener.onCommit();
  }

  /** Counts the members, including this one, that have reached an entry of this oplog. */
  countMembersAt(index: number, stage: 'applied' | 'durable'): number {
    return this.#getPositions(stage).filter((position) => position >= index).length;
  }

  /** Returns a secondary that can take over, once a majority has the whole oplog. */
  findSuccessor(): NodeId | null {
    const { last } = this.oplog;
    if (this.countMembersAt(last.index, 'applied') < this.majority) return null;
    const isReady = (peer: Status): boolean =>
      peer.isElectable && compareOpTimes(peer.applied, last) >= 0;
    return this.reachablePeers.find(isReady)?.id ?? null;
  }

  winElection(): void {
    this.state = 'PRIMARY';
    this.isCatchingUp = true;
    this.#env.setTimer(CATCH_UP_TIMER, this.electionTimeoutUs);
    this.broadcast({ type: 'heartbeat' });
    this.#advance();
  }

  /** The no-op commits the entries of earlier terms. */
  finishCatchUp(): void {
    this.isCatchingUp = false;
    this.sync.source = null;
    this.sync.applyAll();
    this.write([]);
    this.journal.flush();
    this.setWritable(true);
  }

  setWritable(isWritable: boolean): void {
    if (isWritable === this.isWritable) return;
    this.isWritable = isWritable;
    if (!isWritable) this.interruptions += 1;
    this.#listener.onWritable(isWritable);
  }

  /** `successor` starts an election at once (election handoff). */
  stepDown(successor: NodeId | null = null): void {
    this.setWritable(false);
    this.state = 'SECONDARY';
    this.isCatchingUp = false;
    this.#env.log(() => `stepped down in term ${this.term}`);
    this.election.postpone();
    this.broadcast({ type: 'heartbeat' });
    if (successor !== null) this.send(successor, { type: 'step-up' });
  }

  rollBack(index: number): void {
    this.#env.log(() => `rolled back the oplog to entry ${index}`);
    this.oplog.rollBackTo(index);
    this.journal.truncate(index);
    this.state = 'ROLLBACK';
    this.#env.setTimer(RECOVERY_TIMER, Math.ceil(this.settings.rollbackMs * 1_000));
    this.#listener.onRollback();
  }

  #finishRecovery(): void {
    this.state = 'SECONDARY';
    if (this.members.length === 1) this.election.start(false);
    else this.election.postpone();
  }

  #observe(from: NodeId, status: Status): void {
    const known = this.#peers.get(status.id)?.status;
    const isNew =
      known === undefined ||
      (status.incarnation - known.incarnation || status.sequence - known.sequence) > 0;
    if (!isNew || status.id === this.#env.id) return;
    this.#peers.set(status.id, { status, heardUs: this.#env.monotonicUs() });
    this.observeTerm(status.term);
    if (from === status.id && this.#isPrimary(status)) this.election.postpone();
  }

  #isPrimary({ state, term }: Status): boolean {
    return state === 'PRIMARY' && term === this.term;
  }

  #sendHeartbeats(): void {
    this.#env.setTimer(HEARTBEAT_TIMER, this.heartbeatUs);
    if (this.state === 'PRIMARY' && this.#hasLostMajority()) this.stepDown();
    this.broadcast({ type: 'heartbeat' });
    // Repeating the fetch and the position makes up for lost messages.
    this.sync.fetch();
    if (this.sync.source !== this.primary) this.reportPosition();
  }

  #hasLostMajority(): boolean {
    if (this.#env.monotonicUs() - this.#startedUs < this.electionTimeoutUs) return false;
    return this.#getPeersHeardWithin(this.electionTimeoutUs).length + 1 < this.majority;
  }

  #getPeersHeardWithin(durationUs: number): readonly Status[] {
    const sinceUs = this.#env.monotonicUs() - durationUs;
    return [...this.#peers.values()]
      .filter(({ heardUs }) => heardUs >= sinceUs)
      .map(({ status }) => status);
  }

  /** A position counts only if the member is in this term and its entry is in this oplog. */
  #getPositions(stage: 'applied' | 'durable'): number[] {
    const positions = [stage === 'applied' ? this.oplog.applied.index : this.journal.durableIndex];
    for (const { status } of this.#peers.values()) {
      const { index, term } = status[stage];
      if (status.term === this.term && this.oplog.at(index)?.term === term) positions.push(index);
    }
    return positions;
  }

  #advance(): void {
    this.sync.chooseSource();
    const isAhead = ({ written }: Status): boolean => compareOpTimes(written, this.oplog.last) > 0;
    if (this.isCatchingUp && !this.reachablePeers.some(isAhead)) this.finishCatchUp();
    if (this.state === 'PRIMARY') this.#advanceMajorityPoint();
    this.sync.serveFetches();
    if (CHECK_INVARIANTS) this.#checkInvariants();
  }

  #checkInvariants(): void {
    const { last } = this.oplog;
    invariant(this.journal.durableIndex <= last.index, 'MongoDB: durable <= written');
    invariant(last.time <= this.clusterTime, 'MongoDB: time of the last entry <= cluster time');
    invariant(
      !this.isWritable || (this.state === 'PRIMARY' && !this.isCatchingUp),
      'MongoDB: a writable member is a primary that has caught up',
    );
  }

  /** Only an entry of the current term commits by counting (Raft §5.4.2). */
  #advanceMajorityPoint(): void {
    const index = this.#getPositions('durable').sort((a, b) => b - a)[this.majority - 1];
    if (index !== undefined && this.oplog.at(index)!.term === this.term) this.commit(index);
  }
}
