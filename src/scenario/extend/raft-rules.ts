// The public view of a Raft server and its messages. Each member is a compatibility promise, as in
// `rules.ts`.

import type { Message, NodeEnv, NodeId } from '../../sim/index.ts';

interface RaftEntry {
  readonly index: number;
  readonly term: number;
}

interface RaftSnapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
}

/** A leader's replication state for one member. */
interface RaftProgress {
  readonly matchIndex: number;
  readonly nextIndex: number;
  /** The latest heartbeat round that it has acknowledged. */
  readonly round: number;
  /** True if it has replied since the last `checkQuorum()`. */
  readonly active: boolean;
}

/** The public fields of Raft's messages, by type. */
export interface RaftMessageFields {
  RequestVote: {
    term: number;
    candidateId: NodeId;
    lastLogIndex: number;
    lastLogTerm: number;
    leadershipTransfer: boolean;
  };
  RequestVoteReply: { term: number; voteGranted: boolean };
  RequestPreVote: { term: number; candidateId: NodeId; lastLogIndex: number; lastLogTerm: number };
  RequestPreVoteReply: { term: number; proposedTerm: number; voteGranted: boolean };
  AppendEntries: {
    term: number;
    leaderId: NodeId;
    prevLogIndex: number;
    prevLogTerm: number;
    entries: readonly RaftEntry[];
    leaderCommit: number;
    round: number;
  };
  AppendEntriesReply: {
    term: number;
    success: boolean;
    matchIndex: number;
    rejectedIndex: number;
    conflictTerm: number;
    conflictIndex: number;
    round: number;
  };
  InstallSnapshot: {
    term: number;
    leaderId: NodeId;
    lastIncludedIndex: number;
    lastIncludedTerm: number;
    offset: number;
    done: boolean;
  };
  InstallSnapshotReply: { term: number; lastIncludedIndex: number; installed: boolean };
  TimeoutNow: { term: number };
  ReadIndexRequest: { term: number; ticket: number };
  ReadIndexReply: { term: number; ticket: number; readIndex: number };
  ClientRequest: { f: string; key: string; value: unknown };
}

/** A Raft message of the given types. `step` also receives internal types. */
export type RaftMessage<Type extends keyof RaftMessageFields = keyof RaftMessageFields> = {
  [One in Type]: { readonly type: One } & Readonly<RaftMessageFields[One]>;
}[Type];

/** A Raft server. */
export interface RaftRules {
  readonly port: Pick<NodeEnv, 'setTimer' | 'cancelTimer' | 'random' | 'monotonicUs' | 'wallUs'>;
  readonly id: NodeId;
  readonly role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
  readonly leaderId: NodeId | null;
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly log: {
    readonly lastIndex: number;
    readonly lastTerm: number;
    /** The last index that a snapshot has replaced. */
    readonly compactedIndex: number;
    termAt(index: number): number | undefined;
  };
  /** The latest membership in the log. `outgoing` has the old voters during joint consensus. */
  readonly membership: {
    readonly voters: readonly NodeId[];
    readonly outgoing: readonly NodeId[] | null;
    readonly learners: readonly NodeId[];
  };
  /** On a candidate, the servers that voted for it. */
  readonly votes: readonly NodeId[];
  /** On a leader, the latest heartbeat round. */
  readonly round: number;
  /** On a leader, the progress of each member including itself, by node id. */
  readonly progress: readonly (RaftProgress | undefined)[];

  /** Raises the commit index. `counted` is true if a leader counted replicas. It cannot be overridden. */
  advanceCommit(index: number, counted: boolean): void;
  /** Discards the log and restores the argument of `install`. It cannot be overridden. */
  replaceLog(snapshot: RaftSnapshot): void;

  /** Whether a candidate's log is at least as up to date as this server's (Raft §5.4.1). */
  isUpToDate(lastLogIndex: number, lastLogTerm: number): boolean;
  /** Whether this server may still vote for the candidate in the current term (Raft §5.2). */
  voteIsFree(candidate: NodeId): boolean;
  /** The quorum among `size` voters, for elections, commits and reads. */
  majority(size: number): number;
  /** Whether the leader may commit an index that a quorum has stored (Raft §5.4.2). */
  mayCommitByCounting(index: number): boolean;
  /** Whether to grant a vote. The server has already adopted a later term of the request. */
  mayGrantVote(request: RaftMessage<'RequestVote'>): boolean;
  /** Whether a vote counts in the current election. */
  voteIsCurrent(reply: RaftMessage<'RequestVoteReply'>): boolean;
  /** Whether to ignore a vote request because the leader is alive (dissertation §4.2.3). */
  protectsLeader(request: RaftMessage<'RequestVote'>): boolean;
  /** Steps down if no quorum has replied, and otherwise schedules the next check. */
  checkQuorum(): void;
  /** Whether the log has the entry that precedes the request's entries (Raft §5.3). */
  isConsistent(request: RaftMessage<'AppendEntries'>): boolean;
  /** Whether a new entry replaces the one at its index, and all later ones (Raft §5.3). */
  conflicts(entry: RaftEntry): boolean;
  /** Adopts the leader's commit index. `lastNew` is the index of the request's last entry. */
  learnCommit(request: RaftMessage<'AppendEntries'>, lastNew: number): void;
  /** The index that a follower acknowledges. */
  matchToReport(lastNew: number): number;
  /** Whether a leader considers a reply. */
  isFromCurrentTerm(reply: RaftMessage<'AppendEntriesReply'>): boolean;
  /** The next index to send to a member that has rejected entries. */
  nextAfterRejection(progress: RaftProgress, reply: RaftMessage<'AppendEntriesReply'>): number;
  /** The highest index that a quorum has stored. */
  replicatedIndex(): number;
  /** Appends an empty entry at the start of a leader's term (Raft §8). */
  proposeNoop(): void;
  /** Whether the leader accepts a command now. */
  acceptsProposals(): boolean;
  /** Whether the leader's commit index is recent enough for reads (dissertation §6.4). */
  knowsCommitted(): boolean;
  /** The latest heartbeat round that a quorum has acknowledged. */
  confirmedRound(): number;
  /** Whether a follower may serve a read with this read index. */
  hasApplied(readIndex: number): boolean;
  /** Whether the leader may serve a read without a heartbeat round (dissertation §6.4.1). */
  leaseHolds(): boolean;
  /** The start of the lease on `port.monotonicUs()`, once a quorum has acknowledged a round. */
  leaseStart(roundSentUs: number): number;
  /** The duration of a lease. */
  leaseLengthUs(): number;
  /** Whether a leadership transfer has ended the lease. */
  leaseRevoked(): boolean;
  /** Whether to take a snapshot now. */
  snapshotDue(): boolean;
  /** Whether a follower needs the snapshot that the request belongs to. */
  isNewerSnapshot(request: RaftMessage<'InstallSnapshot'>): boolean;
  /** Installs a snapshot that has fully arrived (Raft Figure 13). */
  install(snapshot: RaftSnapshot): void;
  /** Whether the previous membership change allows the next (dissertation §4.1). */
  previousChangeCommitted(): boolean;
  /** Whether the leader has committed an entry in its term, so that it may change the membership. */
  committedInOwnTerm(): boolean;
  /** Whether the servers that would become voters have caught up (dissertation §4.2.1). */
  newVotersCaughtUp(voters: readonly NodeId[]): boolean;
  /** Handles a message, such as a {@link RaftMessage}. Override it to drop or postpone one. */
  step(from: NodeId, message: Message, replyTo: number): void;
  /** Handles a timer. Pass those that the subclass did not set to `super`. */
  timeout(timer: string): void;
}
