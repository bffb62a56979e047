// Overview: Primary-backup replication by log shipping. `followers.ts` tracks acknowledgements,
// `failover.ts` promotes a replica, and `log-monitor.ts` checks the invariants.

import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import { applyOperation } from '../../kit/key-value.ts';
import type { TableSize } from '../../kit/protocol.ts';
import { FLUSH_EVERY_US, type StoreConfig } from '../config.ts';
import type { Position, Request, Status } from '../messages.ts';
import { StoreServer } from '../server.ts';
import type { Entry } from './entry.ts';
import {
  Failover,
  getResponseTimeoutUs,
  leaseUs,
  type Candidate,
  type Promotion,
  type Role,
} from './failover.ts';
import { Followers } from './followers.ts';
import { PrefixState } from './prefix-state.ts';
import type { Claim, Copy, Follow, Have, ReplicaMessage, Ship } from './messages.ts';
import type { Served, StoreObserver } from './observer.ts';
import { afterRestart, WriteLog } from './write-log.ts';
import { commitsBySync, shipsAfterSync } from './sync-rules.ts';

/**
 * A disk record: a write, a truncation after a failover, or an epoch that this server voted in or
 * led.
 */
export type StoreRecord =
  | Entry
  | { readonly kind: 'cut'; readonly length: number }
  | { readonly kind: 'epoch' | 'leads'; readonly epoch: number };

/** A client that gets its response once enough replicas have the first `length` writes. */
interface Waiter {
  readonly length: number;
  readonly from: NodeId;
  readonly replyTo: number;
  readonly status: Status;
  /** The write, or null if the operation changed nothing. */
  readonly entry: Entry | null;
  readonly sinceUs: number;
}

const TICKETS_PER_INCARNATION = 1_000_000;

/**
 * A server in primary-backup replication. The primary orders the writes and ships its log, and the
 * other replicas apply it. Real systems differ in a few rules, each of which is a method here: what
 * a write waits for, what reads see, and which replica may take over.
 */
export class Replica extends StoreServer<StoreRecord, ReplicaMessage> implements Candidate {
  role: Role = 'replica';
  /** Highest epoch that this server has accepted. It ignores primaries of earlier epochs. */
  epoch = 0;
  primary: NodeId | null = null;
  readonly writes = new WriteLog();
  readonly applied = new PrefixState(this.writes);
  /** State after only those writes that enough replicas are known to have. */
  readonly acknowledged = new PrefixState(this.writes);
  /**
   * True after an acknowledgement timeout. The primary does not wait until enough replicas have
   * caught up.
   */
  isAsynchronous = false;
  protected readonly followers: Followers;
  readonly #servers: readonly NodeId[];
  readonly #others: readonly NodeId[];
  readonly #failover: Failover;
  readonly #observer: StoreObserver | null;
  /** Number of durable writes. */
  flushed = 0;
  /** Number of writes passed to the disk. Later ones are lost if the process dies. */
  #written = 0;
  /** Received writes that are waiting for `applyDelay`, and the time when each becomes visible. */
  #arrivals: { readonly length: number; readonly atUs: number }[] = [];
  #waiters: Waiter[] = [];
  /** No read on this server has seen more writes of the log than this. */
  #maxReadLength = 0;
  /** Ticket of the pending catch-up request, or 0 if there is none. */
  #catchUpTicket = 0;
  #tickets = 0;
  /** Latest epoch in which this server was primary. */
  #led = 0;
  /** Time when this primary first saw a later epoch, or null if it has not. */
  #replacedUs: number | null = null;

  constructor(
    env: NodeEnv,
    config: StoreConfig,
    servers: readonly NodeId[],
    observer: StoreObserver | null,
  ) {
    super(env, config);
    this.#servers = servers;
    this.#others = servers.filter((id) => id !== env.id);
    this.#observer = observer;
    this.followers = new Followers(this.#others);
    this.#failover = new Failover(env, config, this.#others, this);
    observer?.waits.watch(this);
  }

  /** True if this replica knows its common prefix with the primary, and so accepts its writes. */
  get isFollowing(): boolean {
    const hasPrimary = this.role === 'replica' && this.primary !== null;
    return this.ready && hasPrimary && this.#catchUpTicket === 0;
  }

  protected override replay(records: readonly StoreRecord[]): void {
    this.role = 'replica';
    this.primary = null;
    this.isAsynchronous = false;
    this.#waiters = [];
    this.#arrivals = [];
    this.#catchUpTicket = 0;
    this.writes.cut(0);
    this.applied.rewind(0);
    this.acknowledged.rewind(0);
    for (const record of records) {
      if (record.kind === 'write') this.writes.append(record);
      else if (record.kind === 'cut') this.writes.cut(record.length);
      else this.epoch = Math.max(this.epoch, record.epoch);
      if (record.kind === 'leads') this.#led = record.epoch;
    }
    this.epoch = Math.max(this.epoch, this.writes.end.epoch);
    this.flushed = this.writes.length;
    this.#written = this.writes.length;
    this.#maxReadLength = this.writes.length;
    this.#observer?.recovered(this.env.id, this.writes.after(0));
    this.#show(this.writes.length);
  }

  protected override resume(): void {
    this.#scheduleFlush();
    if (this.env.id === this.#servers[0] && this.mayBegin())
      this.agreeTo(Math.max(this.epoch + 1, this.env.incarnation), () => {
        this.lead();
      });
    else if (this.#led > 0 && this.#led === this.epoch)
      this.agreeTo(afterRestart(this.epoch), () => {
        this.lead();
      });
    else this.#failover.heard();
  }

  protected override handlePeerMessage(from: NodeId, message: ReplicaMessage): void {
    switch (message.type) {
      case 'Ship':
        this.#onShip(from, message);
        return;
      case 'Have':
        this.#onHave(from, message);
        return;
      case 'Follow':
        this.#onFollow(from, message);
        return;
      case 'Copy':
        this.#onCopy(message);
        return;
      case 'Claim':
        this.#failover.onClaim(from, message);
        return;
      case 'Vote':
        this.#failover.onVote(from, message);
    }
  }

  protected override timeout(purpose: string): void {
    switch (purpose) {
      case 'ship':
        if (this.role === 'primary') this.#ship();
        return;
      case 'silence':
        this.#failover.onPrimaryTimeout();
        return;
      case 'promote':
        this.#failover.onManagerTimeout();
        return;
      case 'ask':
        if (this.#catchUpTicket !== 0) this.#requestCatchUp();
        return;
      case 'apply':
        this.#apply();
        return;
      case 'overdue':
        this.#onAckTimeout();
        return;
      case 'flush':
        this.#write();
        this.#flush();
        this.#scheduleFlush();
    }
  }

  // Rules that distinguish the systems and that planted bugs override.

  /**
   * The first server becomes primary when the store is new, and on every start if failover is
   * disabled.
   */
  protected mayBegin(): boolean {
    const isNew = this.env.incarnation === 1 && this.epoch === 0;
    return isNew || this.config.failover === 'none';
  }

  /** The first server takes epoch 1 without votes, so no election may award it (Raft §5.2). */
  getReservedEpoch(): number {
    return 1;
  }

  /** Tickets are unique across restarts: a late `Copy` would cut the log back to where it once was. */
  protected toTicket(count: number): number {
    return (this.env.incarnation - 1) * TICKETS_PER_INCARNATION + count;
  }

  /** Returns true if there is a gap before these writes. A replica must then catch up first. */
  protected hasMissed({ after }: Ship): boolean {
    return after > this.writes.length;
  }

  protected selectNewEntries({ after, entries }: Ship): readonly Entry[] {
    return entries.slice(this.writes.length - after);
  }

  /**
   * Returns true if this replica has the session's writes. The epoch matters, because diverged logs
   * can have equal lengths.
   */
  protected hasSeen(seen: Position): boolean {
    return this.writes.has(seen);
  }

  /**
   * A fenced primary serves only while its lease guarantees that no other replica has taken over.
   */
  protected mayServe(): boolean {
    if (this.role !== 'primary') return false;
    if (this.config.failover === 'none' || !this.config.fenced) return true;
    const nowUs = this.env.monotonicUs();
    return this.followers.majorityConfirmedUs(nowUs) + leaseUs(this.config) > nowUs;
  }

  /**
   * MySQL's semisynchronous source falls back to asynchronous replication when no replica responds
   * in time.
   */
  protected mayFallBackToAsync(): boolean {
    return this.config.afterThat === 'asynchronous';
  }

  /** Models Redis's min-replicas-to-write: a write is rejected unless enough replicas are alive. */
  protected mayWrite(): boolean {
    const { leastReplicas, mostLagUs } = this.config;
    if (!this.mayServe()) return false;
    if (leastReplicas === 0) return true;
    return this.followers.heardSince(this.env.monotonicUs() - mostLagUs) >= leastReplicas;
  }

  /** Returns the state that reads on this server see. */
  visibleState(): PrefixState {
    const { primaryShows, copiesShow } = this.config;
    if (this.role === 'primary' && this.commitsBySync()) return this.acknowledged;
    const rule = this.role === 'primary' ? primaryShows : copiesShow;
    return rule === 'applied' ? this.applied : this.acknowledged;
  }

  protected commitsBySync(): boolean {
    return commitsBySync(this.config);
  }

  protected shipsAtOnce(): boolean {
    return this.config.shipEveryUs === 0;
  }

  protected shipsAfterSync(): boolean {
    return shipsAfterSync(this.config, this.#servers.length);
  }

  /**
   * A restart or a new role can shorten the visible log. Pinned clients then wait, because their
   * reads are monotonic (Terry et al. 1994).
   */
  protected isBehindEarlierReads(): boolean {
    return this.config.reads === 'pinned' && this.visibleState().length < this.#maxReadLength;
  }

  /** Returns the number of writes that this replica may acknowledge. */
  protected localAckLength(): number {
    const { copyHas, flush } = this.config;
    const stored = flush === 'always' ? this.flushed : this.writes.length;
    if (this.role === 'primary') return stored;
    if (copyHas === 'received') return this.writes.length;
    return copyHas === 'flushed' ? stored : Math.min(stored, this.applied.length);
  }

  /** A catch-up request lists writes that may not be synced, so it can only lower what a replica has acknowledged. */
  protected countAcknowledged(replica: NodeId, commonLength: number): number {
    return Math.min(this.followers.ackedLength(replica), commonLength);
  }

  /**
   * Only an election keeps a server from leading without an acknowledged write (Raft §5.4.1). A
   * primary that resumes without one must be part of every quorum.
   */
  protected needsOwnCopy(): boolean {
    const { failover, oldPrimaryServesUs, acknowledge } = this.config;
    // If one copy is enough, it is the primary's.
    if (acknowledge === 1 || this.isAsynchronous) return true;
    return failover === 'none' || oldPrimaryServesUs > 0;
  }

  /** Returns the number of writes that enough replicas have to acknowledge them to clients. */
  protected quorumLength(): number {
    const replicas = this.isAsynchronous ? 1 : this.config.acknowledge;
    const held = this.followers.heldBy(replicas, this.localAckLength());
    const length = this.needsOwnCopy() ? Math.min(held, this.localAckLength()) : held;
    // An earlier primary's writes are safe only once a later write of this epoch is (Raft §5.4.2).
    return this.writes.epochAt(length) === this.epoch ? length : 0;
  }

  mayVoteFor({ end }: Claim): boolean {
    if (this.config.successor === 'any') return true;
    const localEnd = this.writes.end;
    return (
      end.epoch > localEnd.epoch || (end.epoch === localEnd.epoch && end.length >= localEnd.length)
    );
  }

  override listTables(): readonly TableSize[] {
    return [
      ...super.listTables(),
      { name: 'waiting writes', size: this.#waiters.length, maxSize: 0 },
      { name: 'unapplied writes', size: this.writes.length - this.applied.length, maxSize: 0 },
    ];
  }

  // Client requests.

  protected override read(from: NodeId, request: Request, replyTo: number): void {
    const errorStatus = this.checkRead(request);
    if (errorStatus !== null) {
      this.respond(from, replyTo, errorStatus, { ask: this.primary });
      return;
    }
    const keys = this.visibleState();
    this.#maxReadLength = Math.max(this.#maxReadLength, keys.length);
    const seen = this.#seen(keys.length);
    this.#observeServed(from, 'read', request.key, keys.length);
    this.respond(from, replyTo, 'ok', { value: keys.get(request.key), seen });
  }

  /**
   * Returns null if this server has everything that the session has seen, and otherwise the error
   * status. Only the primary can know that those writes are lost for good.
   */
  protected checkSession(request: Request, isPrimary: boolean): Status | null {
    const seen = request.seen as Position | null;
    if (this.config.reads !== 'session' || seen === null || seen.length === 0) return null;
    if (this.hasSeen(seen)) return seen.length <= this.visibleState().length ? null : 'refused';
    return isPrimary && seen.epoch <= this.epoch ? 'lost' : 'refused';
  }

  /** Returns null if this server may serve the read, and otherwise the error status. */
  protected checkRead(request: Request): Status | null {
    const isPrimary = this.role === 'primary';
    if (isPrimary ? !this.mayServe() : request.isForPrimary) return 'refused';
    if (this.isBehindEarlierReads()) return 'refused';
    // A new primary does not know yet which of its predecessor's writes were acknowledged.
    if (isPrimary && this.writes.epochAt(this.visibleState().length) !== this.epoch)
      return 'refused';
    return this.checkSession(request, isPrimary);
  }

  protected override write(from: NodeId, request: Request, replyTo: number): void {
    const errorStatus = this.mayWrite() ? this.checkSession(request, true) : 'refused';
    if (errorStatus !== null) {
      this.respond(from, replyTo, errorStatus, { ask: this.primary });
      return;
    }
    const { f, key, value } = request;
    const change = applyOperation(f, this.applied.get(key), value);
    const entry = change === null ? null : this.#append(key, change.value);
    this.#observeServed(from, entry === null ? 'compare' : 'write', key, this.writes.length);
    this.#waiters.push({
      length: this.writes.length,
      from,
      replyTo,
      status: entry === null ? 'compare' : 'ok',
      entry,
      sinceUs: this.env.monotonicUs(),
    });
    this.#scheduleAckTimeout();
    this.#replyToAcknowledged();
  }

  #observeServed(client: NodeId, kind: Served['kind'], key: string, length: number): void {
    const { env, epoch, role } = this;
    const isPrimary = role === 'primary';
    this.#observer?.served({ server: env.id, client, kind, key, length, epoch, isPrimary });
  }

  #append(key: string | null, value: unknown): Entry {
    const entry: Entry = { kind: 'write', epoch: this.epoch, key, value };
    this.#appendEntries([entry]);
    if (this.shipsAtOnce()) this.#ship();
    return entry;
  }

  /** Responds to every client whose write enough replicas have. */
  #replyToAcknowledged(): void {
    if (this.role !== 'primary') return;
    if (this.isAsynchronous) this.#resumeSynchronous();
    const length = this.quorumLength();
    this.acknowledged.advance(length);
    while (this.#waiters.length > 0 && this.#waiters[0]!.length <= length) {
      const waiter = this.#waiters.shift()!;
      if (waiter.entry !== null) this.#observer?.acknowledged(waiter.entry, waiter.length);
      const seen = this.#seen(waiter.length);
      this.respond(waiter.from, waiter.replyTo, waiter.status, { seen });
    }
  }

  #resumeSynchronous(): void {
    const held = this.followers.heldBy(this.config.acknowledge, this.localAckLength());
    if (held < this.writes.length) return;
    this.isAsynchronous = false;
    this.#observer?.caughtUp(this.epoch, held);
    this.env.mark('synchronous');
  }

  #scheduleAckTimeout(): void {
    const { acknowledgeWithinUs } = this.config;
    const [first] = this.#waiters;
    if (acknowledgeWithinUs === 0 || first === undefined) return;
    const leftUs = first.sinceUs + acknowledgeWithinUs - this.env.monotonicUs();
    this.env.setTimer('overdue', Math.max(1, leftUs));
  }

  /** Handles the acknowledgement timeout of the oldest waiting writes. */
  #onAckTimeout(): void {
    const { acknowledgeWithinUs } = this.config;
    const beforeUs = this.env.monotonicUs() - acknowledgeWithinUs;
    const isLate = ({ sinceUs }: { readonly sinceUs: number }): boolean => sinceUs <= beforeUs;
    if (this.#waiters.some(isLate) && this.mayFallBackToAsync()) {
      this.isAsynchronous = true;
      this.#observer?.fellBack(this.epoch, this.acknowledged.length);
      this.env.mark('asynchronous');
      this.#replyToAcknowledged();
    }
    // Even after the fallback, a write may still wait for the primary's own fsync.
    const late = this.#waiters.splice(0, this.#waiters.filter(isLate).length);
    for (const { from, replyTo } of late) this.respond(from, replyTo, 'unknown');
    this.#scheduleAckTimeout();
  }

  #seen(length: number): Position {
    return { epoch: this.writes.epochAt(length), length };
  }

  // Log shipping on the primary.

  #ship(): void {
    const length = this.#shippable();
    for (const id of this.#others) {
      const after = this.followers.sent(id, length);
      this.env.send<Ship>(id, {
        type: 'Ship',
        epoch: this.epoch,
        after,
        entries: this.writes.after(after, length),
        acknowledged: this.acknowledged.length,
        sentUs: this.env.monotonicUs(),
      });
    }
    this.env.setTimer('ship', this.#pauseUs());
  }

  #shippable(): number {
    return this.shipsAfterSync() ? this.flushed : this.writes.length;
  }

  #pauseUs(): number {
    const { shipEveryUs, heartbeatUs } = this.config;
    return shipEveryUs === 0 ? heartbeatUs : Math.min(shipEveryUs, heartbeatUs);
  }

  #onHave(from: NodeId, have: Have): void {
    if (have.epoch > this.epoch && this.#yieldsToNewPrimary()) this.#stepDown(have.epoch);
    if (this.role !== 'primary' || have.epoch !== this.epoch) return;
    this.followers.recordAck(from, have, this.env.monotonicUs());
    this.#replyToAcknowledged();
  }

  #onFollow(from: NodeId, { epoch, ticket, length, starts }: Follow): void {
    if (this.role !== 'primary' || epoch !== this.epoch) return;
    const common = this.writes.commonWith(starts, length);
    const entries = this.writes.after(common, this.#shippable());
    this.followers.joined(from, this.countAcknowledged(from, common), common + entries.length);
    this.env.send<Copy>(from, { type: 'Copy', epoch, ticket, common, entries });
  }

  // Log shipping on the other replicas.

  #onShip(from: NodeId, ship: Ship): void {
    if (ship.epoch > this.epoch && !this.#yieldsToNewPrimary()) return;
    if (ship.epoch >= this.epoch) {
      if (ship.epoch > this.epoch || this.primary !== from) this.#follow(from, ship.epoch);
      this.#failover.heard();
      if (this.#catchUpTicket === 0 && this.hasMissed(ship)) this.#requestCatchUp();
    }
    if (ship.epoch === this.epoch) this.#lastShip = { epoch: ship.epoch, sentUs: ship.sentUs };
    // A replica acknowledges nothing until it knows its common prefix with the primary.
    if (ship.epoch < this.epoch || this.#catchUpTicket !== 0) {
      this.#sendAck(from, 0);
      return;
    }
    const hasNewEntries = this.#appendEntries(this.selectNewEntries(ship));
    this.acknowledged.advance(Math.min(ship.acknowledged, this.writes.length));
    if (!hasNewEntries || this.localAckLength() === this.writes.length)
      this.#sendAck(from, this.localAckLength());
  }

  /**
   * Send time of the last message from the primary. It is echoed so that the primary can extend its
   * lease. It means nothing to the primary of another epoch, which may have another clock.
   */
  #lastShip: Pick<Ship, 'epoch' | 'sentUs'> = { epoch: 0, sentUs: 0 };

  #sendAck(to: NodeId, length: number): void {
    const { epoch } = this;
    const sentUs = this.#lastShip.epoch === epoch ? this.#lastShip.sentUs : 0;
    this.env.send<Have>(to, { type: 'Have', epoch, length, sentUs });
  }

  #follow(primary: NodeId, epoch: number): void {
    if (this.role === 'primary') this.#stepDown(epoch);
    this.role = 'replica';
    this.epoch = epoch;
    this.primary = primary;
    this.#requestCatchUp();
  }

  /** Requests the missing writes, and retries until a response arrives. */
  #requestCatchUp(): void {
    if (this.primary === null) return;
    this.#tickets += 1;
    this.#catchUpTicket = this.toTicket(this.#tickets);
    this.env.send<Follow>(this.primary, {
      type: 'Follow',
      epoch: this.epoch,
      ticket: this.#catchUpTicket,
      length: this.writes.length,
      starts: [...this.writes.starts],
    });
    this.env.setTimer('ask', getResponseTimeoutUs(this.config));
  }

  #onCopy({ epoch, ticket, common, entries }: Copy): void {
    if (epoch !== this.epoch || ticket !== this.#catchUpTicket) return;
    this.#catchUpTicket = 0;
    this.#cut(common);
    this.#appendEntries(entries);
    this.#sendAck(this.primary!, this.localAckLength());
  }

  /** Discards the writes that the new primary does not have, even if they were acknowledged. */
  #cut(length: number): void {
    const gone = this.writes.cut(length);
    if (gone.length === 0) return;
    if (length < this.#written) this.log.append({ kind: 'cut', length });
    this.#written = Math.min(this.#written, length);
    this.flushed = Math.min(this.flushed, length);
    this.#maxReadLength = Math.min(this.#maxReadLength, length);
    this.#arrivals = [];
    this.applied.rewind(length);
    this.acknowledged.rewind(length);
    this.#observer?.lacks(this.env.id, gone);
    this.#show(length);
    this.env.mark('discarded', { writes: gone.length });
  }

  // Log handling on all replicas.

  /** Appends the entries. Returns false if there are none. */
  #appendEntries(entries: readonly Entry[]): boolean {
    if (entries.length === 0) return false;
    for (const entry of entries) this.writes.append(entry);
    const { flush } = this.config;
    const staysInMemory =
      flush === 'snapshots' || (flush === 'buffered' && this.role === 'primary');
    if (!staysInMemory) this.#write();
    this.#observer?.has(this.env.id, entries);
    if (flush === 'always') this.#flush();
    const delayUs = this.role === 'primary' ? 0 : this.config.applyDelayUs;
    if (delayUs === 0) this.#show(this.writes.length);
    else {
      this.#arrivals.push({
        length: this.writes.length,
        atUs: this.env.monotonicUs() + delayUs,
      });
      if (this.#arrivals.length === 1) this.env.setTimer('apply', delayUs);
    }
    return true;
  }

  #write(): void {
    for (const entry of this.writes.after(this.#written)) this.log.append(entry);
    this.#written = this.writes.length;
  }

  #scheduleFlush(): void {
    const everyUs = FLUSH_EVERY_US[this.config.flush];
    if (everyUs > 0) this.env.setTimer('flush', everyUs);
  }

  #flush(): void {
    const { length, lineage } = this.writes;
    if (length === this.flushed) return;
    this.log.force(() => {
      if (this.writes.lineage !== lineage) return;
      this.flushed = Math.max(this.flushed, length);
      this.#observer?.waits.acted(this.env.id);
      const { flush } = this.config;
      const isHeldBack = this.role === 'primary' && flush === 'always' && this.shipsAfterSync();
      if (isHeldBack && this.shipsAtOnce()) this.#ship();
      this.#progress();
    });
  }

  /** Applies the writes whose delay has elapsed. */
  #apply(): void {
    this.#observer?.waits.acted(this.env.id);
    const nowUs = this.env.monotonicUs();
    while (this.#arrivals.length > 0 && this.#arrivals[0]!.atUs <= nowUs)
      this.#show(this.#arrivals.shift()!.length);
    if (this.#arrivals.length > 0) this.env.setTimer('apply', this.#arrivals[0]!.atUs - nowUs);
    this.#progress();
  }

  #show(length: number): void {
    this.applied.advance(length);
    this.#observer?.shows(this.env.id, this.applied.length);
  }

  /** Acknowledges the writes that have just become durable or visible. */
  #progress(): void {
    if (this.role === 'primary') this.#replyToAcknowledged();
    else this.reportProgress();
  }

  protected reportProgress(): void {
    if (this.primary !== null && this.#catchUpTicket === 0)
      this.#sendAck(this.primary, this.localAckLength());
  }

  // Elections.

  agreeTo(epoch: number, then: () => void): void {
    this.epoch = epoch;
    this.primary = null;
    this.log.append({ kind: 'epoch', epoch });
    this.log.force(() => {
      if (this.epoch === epoch && this.primary === null) then();
    });
  }

  /**
   * Returns true if this server now yields to a later primary. With Sentinel, a returning primary
   * is reconfigured only after a delay.
   */
  #yieldsToNewPrimary(): boolean {
    const { oldPrimaryServesUs } = this.config;
    if (this.role !== 'primary' || oldPrimaryServesUs === 0) return true;
    const nowUs = this.env.monotonicUs();
    this.#replacedUs ??= nowUs;
    return nowUs - this.#replacedUs >= oldPrimaryServesUs;
  }

  lead(promotion: Promotion = 'none'): void {
    this.role = 'primary';
    this.primary = this.env.id;
    this.#replacedUs = null;
    if (this.config.oldPrimaryServesUs > 0) {
      this.log.append({ kind: 'leads', epoch: this.epoch });
      this.log.force(() => undefined);
    }
    this.#catchUpTicket = 0;
    this.#failover.stop();
    this.followers.reset(this.writes.length);
    this.#arrivals = [];
    this.#show(this.writes.length);
    this.#observer?.leads(this.env.id, this.epoch, promotion);
    this.env.mark('primary', { epoch: this.epoch });
    this.#append(null, null);
    if (this.config.newPrimaryShows === 'applied') this.acknowledged.advance(this.writes.length);
    this.#ship();
  }

  /** Steps down after a failover. The outcome of the pending writes is unknown. */
  #stepDown(epoch: number): void {
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const { from, replyTo } of waiters) this.respond(from, replyTo, 'unknown');
    this.role = 'replica';
    this.primary = null;
    this.isAsynchronous = false;
    this.epoch = epoch;
    if (this.config.failover === 'none' && this.env.id === this.#servers[0])
      this.agreeTo(epoch + 1, () => {
        this.lead();
      });
    else this.#failover.heard();
  }
}
