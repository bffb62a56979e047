import type { NodeId } from '../../../sim/index.ts';
import type { ApplyResult, ClientRequest, ReadQueue } from '../key-value/index.ts';
import type { Entry } from './entry.ts';
import type { RaftLog } from './log.ts';
import type { Membership } from './membership.ts';
import type { RaftMessage } from './messages.ts';
import type { Progress } from './progress.ts';
import type { Snapshot } from './storage.ts';

/** Server state that an observer may read. */
export interface RaftView {
  readonly id: NodeId;
  readonly role: string;
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly leaderId: NodeId | null;
  /** The servers whose votes it counted in its last election. */
  readonly votes: readonly NodeId[];
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly log: RaftLog;
  readonly membership: Membership;
  /** True if the server lost its disk and no longer participates. */
  readonly inert: boolean;
  /** On a leader, the target of the leadership transfer in progress. */
  readonly transferTarget: NodeId | null;
  /** On a leader, the replication progress of each member, by node id. */
  readonly progress: readonly (Progress | undefined)[];
  /** The reads that wait for a heartbeat round, if the server has such reads. */
  readonly reads?: ReadQueue;
  /** True if a leader sends a new commit index without waiting for its next heartbeat. */
  readonly announcesCommits?: boolean;
}

/** Callbacks that the store invokes for every write and fsync. They maintain the shadow disk. */
export interface DiskObserver {
  wroteHardState(id: NodeId, term: number, votedFor: NodeId | null): void;
  wroteEntry(id: NodeId, entry: Entry): void;
  wroteTruncation(id: NodeId, fromIndex: number): void;
  /** `keepsSuffix` is false if the snapshot replaces the whole log. */
  wroteSnapshot(id: NodeId, snapshot: Snapshot, keepsSuffix: boolean): void;
  syncIssued(id: NodeId): void;
  syncDone(id: NodeId): void;
}

/** Callbacks that the core invokes synchronously, so that the monitor can check the invariants. */
export interface RaftObserver extends DiskObserver {
  /** Called after recovery. `usedDisk` is false if the disk was empty. */
  started(node: RaftView, snapshot: Snapshot | null, stateHash: number, usedDisk: boolean): void;
  sending(node: RaftView, to: NodeId, message: RaftMessage): void;
  becameLeader(node: RaftView): void;
  /** Called when checkQuorum has made a leader step down. */
  quorumLost(): void;
  voteRequestIgnored(): void;
  /** `prevTerm` is the term of the previous entry in this server's log. */
  appended(node: RaftView, entry: Entry, prevTerm: number): void;
  /** Called before the entries from `fromIndex` onward are removed. */
  truncating(node: RaftView, fromIndex: number): void;
  /**
   * `counted` is true if this leader committed by counting replicas, and false if a follower
   * learned the index.
   */
  commitAdvanced(node: RaftView, from: number, counted: boolean): void;
  applied(node: RaftView, entry: Entry, result: ApplyResult, stateHash: number): void;
  /** Called when a leader records a member's `matchIndex` in the replication session `session`. */
  matchAdvanced(node: RaftView, peer: NodeId, matchIndex: number, session: number): void;
  /** Called when a leader resumes sending from `nextIndex` after a rejection. */
  backtracked(node: RaftView, peer: NodeId, nextIndex: number, matchIndex: number): void;
  snapshotTaken(node: RaftView, snapshot: Snapshot): void;
  snapshotInstalled(
    node: RaftView,
    snapshot: Snapshot,
    stateHash: number,
    commitBefore: number,
  ): void;
  /** Called when a leader creates an entry for a client request. */
  proposed(entry: Entry, request: ClientRequest): void;
  /**
   * Returns the highest index acknowledged to any client, which a read that arrives now must
   * reflect.
   */
  acknowledgedIndex(): number;
  /**
   * Called when a client gets a response from the state at `index`. `entry` is its command, or null
   * for a read.
   */
  acknowledged(node: RaftView, index: number, entry: Entry | null): void;
  /**
   * Called when a read is served from the state at `index`. `floor` was acknowledged when it
   * arrived.
   */
  readServed(node: RaftView, key: string, index: number, floor: number, leased: boolean): void;
}
