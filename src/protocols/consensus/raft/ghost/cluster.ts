import { fact, phrase, type Fact } from '../../../../util/index.ts';
import type { NodeId } from '../../../../sim/index.ts';
import type { InjectedFaults } from '../../../kit/protocol.ts';
import { isMember } from '../membership.ts';
import { formatRole } from '../role-name.ts';
import type { RaftView } from '../observer.ts';
import type { ViolationReporter } from './violation-reporter.ts';

/**
 * Counts a server's fsyncs in flight. `early` of them started before the faults were healed and may
 * be slow.
 */
interface Syncs {
  underWay: number;
  early: number;
}

/** The monitor's view of the running servers. */
export class Cluster {
  /** Indexed by node id. */
  readonly running: (RaftView | undefined)[] = [];
  readonly #reporter: ViolationReporter;
  readonly #syncs: (Syncs | undefined)[] = [];
  readonly #injected: InjectedFaults | undefined;

  constructor(reporter: ViolationReporter, injected?: InjectedFaults) {
    this.#reporter = reporter;
    this.#injected = injected;
  }

  name(id: NodeId): string {
    return this.#reporter.name(id);
  }

  /** Returns whether a server is out of action because a fault destroyed its data. */
  isLost(id: NodeId): boolean {
    return (
      this.running[id]?.inert !== false && (this.#injected?.hasHit(id, 'loses-synced-data') ?? true)
    );
  }

  areLinked(one: NodeId, other: NodeId): boolean {
    return one === other || this.#injected?.isLinkDead(one, other) !== true;
  }

  countSyncs(id: NodeId): number {
    return this.#syncs[id]?.underWay ?? 0;
  }

  started(node: RaftView): void {
    this.running[node.id] = node;
    this.#syncs[node.id] = { underWay: 0, early: 0 };
  }

  crashed(id: NodeId): void {
    // Clients crash too, and have higher ids.
    if (id < this.running.length) this.running[id] = undefined;
  }

  healed(): void {
    for (const syncs of this.#syncs) if (syncs !== undefined) syncs.early = syncs.underWay;
  }

  syncIssued(id: NodeId): void {
    const syncs = this.#syncs[id];
    if (syncs !== undefined) syncs.underWay += 1;
  }

  syncDone(id: NodeId): void {
    const syncs = this.#syncs[id];
    if (syncs === undefined) return;
    syncs.underWay -= 1;
    if (syncs.early > 0) syncs.early -= 1;
  }

  /**
   * Returns the leader with the highest term, or null if there is none or one of its members has a
   * higher term.
   */
  leader(): RaftView | null {
    const { running } = this;
    let leader: RaftView | null = null;
    for (let id = 0; id < running.length; id += 1) {
      const node = running[id];
      if (node === undefined || node.role !== 'leader') continue;
      if (node.currentTerm > (leader?.currentTerm ?? 0)) leader = node;
    }
    if (leader === null || leader.inert) return null;
    for (let id = 0; id < running.length; id += 1)
      if ((running[id]?.currentTerm ?? 0) > leader.currentTerm && isMember(leader.membership, id))
        return null;
    return leader;
  }

  /**
   * Returns true if the server is running, has not lost its disk, and has no fsync pending from
   * before the faults were healed.
   */
  ready(id: NodeId): boolean {
    return this.running[id]?.inert === false && this.#syncs[id]?.early === 0;
  }

  /** Returns the participating server with the highest commit index. */
  maxCommitted(): RaftView | null {
    let best: RaftView | null = null;
    for (let id = 0; id < this.running.length; id += 1) {
      const node = this.running[id];
      if (node !== undefined && !node.inert && node.commitIndex >= (best?.commitIndex ?? 0))
        best = node;
    }
    return best;
  }

  /** Counts the entries and snapshot records that members have yet to find, store and apply. */
  countBacklog(): number {
    const source = this.leader() ?? this.maxCommitted();
    if (source === null) return 0;
    const { log, membership } = source;
    let count = 0;
    for (const node of this.running) {
      if (node === undefined || !isMember(membership, node.id)) continue;
      count += Math.max(0, log.lastIndex - node.lastApplied);
      const progress = source.role === 'leader' ? source.progress[node.id] : undefined;
      if (progress === undefined || node === source) continue;
      count += log.lastIndex - progress.matchIndex;
      if (progress.mode === 'probe') count += progress.nextIndex - progress.matchIndex;
      if (progress.snapshot !== null)
        count += progress.snapshot.records.length - progress.snapshotReceived;
    }
    return count;
  }

  /** Describes the state of each running server. */
  states(): Fact[] {
    return this.running.flatMap((node) =>
      node === undefined
        ? []
        : [
            fact`${this.#reporter.name(node.id)}: ${phrase(formatRole(node))} t${node.currentTerm}, log ends at ${node.log.lastIndex} (t${node.log.lastTerm}), commit ${node.commitIndex}`,
          ],
    );
  }
}
