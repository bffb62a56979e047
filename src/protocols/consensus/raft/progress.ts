import type { Snapshot } from './storage.ts';

/**
 * Replication mode for a member: `probe` sends one message at a time, `replicate` pipelines, and
 * `snapshot` sends chunks.
 */
export type ProgressMode = 'probe' | 'replicate' | 'snapshot';

/** A leader's replication state for one member (Raft Figure 2, "Volatile state on leaders"). */
export class Progress {
  /** Highest index that is known to be durable on the member. */
  matchIndex = 0;
  /** Next index to send. */
  nextIndex: number;
  mode: ProgressMode = 'probe';
  /**
   * In `probe` mode, true while an AppendEntries is in flight. The next waits for its reply or a
   * heartbeat.
   */
  probing = false;
  /** Highest heartbeat round that the member has acknowledged. */
  round = 0;
  /** True if the member has replied since the last quorum check. */
  active = true;
  /**
   * `matchIndex` at the last heartbeat. If it has not advanced since, a message was probably lost.
   */
  matchAtHeartbeat = 0;
  /** Number of times since the last heartbeat that pipelined entries had to be resent. */
  resends = 0;
  /** In `snapshot` mode, the snapshot being sent. A newer one waits until this one is installed. */
  snapshot: Snapshot | null = null;
  /** In `snapshot` mode, the number of acknowledged records. */
  snapshotReceived = 0;
  /**
   * Distinguishes this replication session from one before the member was removed and re-added in
   * the same term.
   */
  readonly session: number;

  constructor(nextIndex: number, session: number) {
    this.nextIndex = nextIndex;
    this.session = session;
  }

  /** Falls back to one message at a time, starting at `nextIndex`. */
  becomeProbe(nextIndex: number): void {
    this.mode = 'probe';
    this.probing = false;
    this.snapshot = null;
    this.nextIndex = nextIndex;
  }

  /**
   * Resumes from `matchIndex`, not from the probed index, because the successful reply may belong
   * to an earlier heartbeat (etcd: "pr.Next = pr.Match + 1").
   */
  becomeReplicate(): void {
    this.mode = 'replicate';
    this.probing = false;
    this.nextIndex = this.matchIndex + 1;
  }

  becomeSnapshot(snapshot: Snapshot): void {
    this.mode = 'snapshot';
    this.probing = false;
    this.snapshot = snapshot;
    this.snapshotReceived = 0;
  }
}
