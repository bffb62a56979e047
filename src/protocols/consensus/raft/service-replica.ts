import type { ApplyResult, StateMachine } from '../key-value/index.ts';
import { Raft } from './raft.ts';
import type { Entry } from './entry.ts';

/** Replicated state of a service: a deterministic function of the changes applied in log order. */
export interface Service<Change, Outcome> {
  /** 32-bit hash of the state, independent of the order in which the state was built. */
  readonly hash: number;
  apply(change: Change, entry: Entry): Outcome;
  /** Serializes the whole state as plain records that `restore` accepts. */
  save(): unknown[];
  restore(records: readonly unknown[]): void;
  /** Formats a change for display. */
  describe(change: Change): string;
}

/**
 * A log command: a change, and a ticket that identifies the server and request that submitted it.
 */
export interface Logged<Change> {
  /** Empty if the leader made the change without a request. */
  readonly ticket: string;
  readonly change: Change;
}

const APPLIED: ApplyResult = { status: 'ok', value: null };

/** Adapts a service to the `StateMachine` interface. */
export class ServiceMachine<Change, Outcome> implements StateMachine {
  readonly service: Service<Change, Outcome>;
  /** Outcome of the last applied entry, or null if that entry had no change. */
  outcome: Outcome | null = null;

  constructor(service: Service<Change, Outcome>) {
    this.service = service;
  }

  get stateHash(): number {
    return this.service.hash;
  }

  apply(entry: Entry): ApplyResult {
    const logged = entry.command as Logged<Change> | null;
    this.outcome = logged === null ? null : this.service.apply(logged.change, entry);
    return APPLIED;
  }

  save(): unknown[] {
    return this.service.save();
  }

  restore(records: readonly unknown[]): void {
    this.service.restore(records);
  }

  describe(command: unknown): string {
    return this.service.describe((command as Logged<Change>).change);
  }
}

/** Callbacks from a replica to its service. */
export interface ReplicaListener<Change, Outcome> {
  applied(entry: Entry, logged: Logged<Change>, outcome: Outcome): void;
  /**
   * Called when a snapshot replaces the state, so the individual changes that it covers will not be
   * reported.
   */
  replaced(): void;
}

/** Raft server whose log replicates the changes of a service. */
export abstract class ServiceReplica<
  Change,
  Outcome,
  State extends Service<Change, Outcome>,
> extends Raft {
  declare machine: ServiceMachine<Change, Outcome>;
  listener: ReplicaListener<Change, Outcome> | null = null;

  get announcesCommits(): boolean {
    return true;
  }

  get state(): State {
    return this.machine.service as State;
  }

  /**
   * True if this server is the leader and has applied an entry from its term, and therefore
   * everything that earlier leaders committed (Raft §8). Until then it must not report a session or
   * lease as alive, because its expiry may be in the log but not applied. etcd likewise waits for
   * the applied index before it renews a lease.
   */
  get leadsUpToDate(): boolean {
    const applied = this.lastApplied;
    return this.role === 'leader' && applied > 0 && this.log.termAt(applied) === this.currentTerm;
  }

  /**
   * Appends the change, or returns false if this server is not the leader. Every server's listener
   * gets the outcome.
   */
  submit(logged: Logged<Change>): boolean {
    if (this.role !== 'leader') return false;
    this.propose({ command: logged, membership: null });
    this.syncWrites();
    return true;
  }

  /**
   * Like {@link submit}, but drops a client's change while too many entries are uncommitted (etcd:
   * MaxUncommittedEntriesSize). An expiry must bypass that limit, because no client retries it.
   */
  submitRequest(logged: Logged<Change>): boolean {
    const hasRoom = this.log.lastIndex - this.commitIndex < this.config.uncommittedEntries;
    return hasRoom && this.submit(logged);
  }

  /** Rewrites and syncs the hard state. Calling this periodically detects a stalled disk. */
  touchDisk(): void {
    this.persistHardState();
    this.syncWrites();
  }

  /**
   * Creates the service's empty state. The constructor calls this before subclass fields are
   * initialized.
   */
  protected abstract createState(): State;

  protected override createMachine(): ServiceMachine<Change, Outcome> {
    return new ServiceMachine<Change, Outcome>(this.createState());
  }

  /**
   * Sends the new commit index immediately instead of with the next heartbeat, as ZAB (COMMIT) and
   * etcd do.
   */
  protected override advanceCommit(index: number, counted: boolean): void {
    const before = this.commitIndex;
    super.advanceCommit(index, counted);
    if (this.role === 'leader' && this.commitIndex > before) this.broadcastCommit();
  }

  /** The message refers to the entries in flight, which arrive first on an ordered link. */
  protected broadcastCommit(): void {
    for (let i = 0; i < this.peers.length; i += 1) {
      const peer = this.peers[i]!;
      const progress = this.progress[peer];
      if (progress?.mode !== 'replicate') continue;
      this.transmit(peer, this.appendFrom(progress.nextIndex - 1, 0, progress));
    }
  }

  protected override notifyApplied(entry: Entry): void {
    const logged = entry.command as Logged<Change> | null;
    const { outcome } = this.machine;
    if (logged !== null && outcome !== null) this.listener?.applied(entry, logged, outcome);
  }

  protected override loadSnapshot(snapshot: Parameters<Raft['loadSnapshot']>[0]): void {
    super.loadSnapshot(snapshot);
    this.listener?.replaced();
  }
}
