import { INNER_STATE, type NodeId } from '../../../../sim/index.ts';
import { fact, phrase, type Fact } from '../../../../checker/index.ts';
import type { RaftConfig } from '../config.ts';
import type { Entry } from '../entry.ts';
import type { AppendEntries } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import type { Logged } from '../service-replica.ts';
import type { ViolationReporter } from './violation-reporter.ts';

/** Allowance above the configured limit for entries that bypass it (no-ops and memberships). */
const SLACK_ENTRIES = 8;

/**
 * Checks that a server's backlogs stay within their configured limits (etcd:
 * MaxUncommittedEntriesSize, MaxInflightMsgs).
 */
export class Resources {
  readonly #reporter: ViolationReporter;
  readonly #config: RaftConfig;
  /** Index of each server's last snapshot. */
  readonly #snapshots: number[] = [];

  [INNER_STATE](): unknown {
    return [this.#snapshots];
  }

  constructor(reporter: ViolationReporter, config: RaftConfig) {
    this.#reporter = reporter;
    this.#config = config;
  }

  /** Checks that a leader accepts no command beyond its limit of uncommitted entries. */
  appended(node: RaftView, entry: Entry): void {
    if (entry.command === null || node.role !== 'leader') return;
    // A service adds at most one expiry for each session or lease, so those are bounded already.
    if ((entry.command as Partial<Logged<unknown>>).ticket === '') return;
    const uncommitted = entry.index - node.commitIndex;
    if (uncommitted <= this.#config.uncommittedEntries + SLACK_ENTRIES) return;
    this.#reportExceeded(
      node,
      fact`accepted a command and now has ${uncommitted} uncommitted entries; the limit is ${this.#config.uncommittedEntries}`,
    );
  }

  /** Checks that a pipelining leader stays within its limit of unacknowledged entries. */
  appendSent(node: RaftView, to: NodeId, { prevLogIndex, entries }: AppendEntries): void {
    const progress = node.progress[to];
    if (entries.length === 0 || progress?.mode !== 'replicate') return;
    const inflight = prevLogIndex + entries.length - progress.matchIndex;
    if (inflight <= this.#config.inflightEntries) return;
    this.#reportExceeded(
      node,
      fact`has ${inflight} entries in flight to ${this.#reporter.name(to)}; the limit is ${this.#config.inflightEntries}`,
    );
  }

  /** Resets the snapshot index on start, because a snapshot that was not durable is lost. */
  started(node: RaftView): void {
    this.#snapshots[node.id] = node.log.compactedIndex;
  }

  snapshotTaken(node: RaftView, index: number): void {
    this.#snapshots[node.id] = index;
  }

  /**
   * Checks, before more entries are applied, that any snapshot that was due has been taken. Log
   * size is not checked: entries stay until the snapshot is durable, which a stalled disk can delay
   * forever, and one commit may apply a whole log after a restart.
   */
  advanced(node: RaftView): void {
    const { snapshotEvery } = this.#config;
    if (snapshotEvery === 0) return;
    const since =
      node.lastApplied - Math.max(node.log.compactedIndex, this.#snapshots[node.id] ?? 0);
    if (since <= 2 * snapshotEvery) return;
    this.#reportExceeded(
      node,
      fact`has applied ${since} entries since its last snapshot; one is due every ${snapshotEvery}`,
    );
  }

  #reportExceeded(node: RaftView, what: Fact): void {
    this.#reporter.violated(
      'resources-are-bounded',
      [node.id],
      fact`${this.#reporter.name(node.id)}, ${phrase(node.role)} of term ${node.currentTerm}, ${what}.`,
      [fact`unbounded growth eventually crashes the process`],
    );
  }
}
