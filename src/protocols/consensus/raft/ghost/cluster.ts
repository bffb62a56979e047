import type { NodeId } from '../../../../sim/engine/env.ts';
import { isMember } from '../membership.ts';
import type { RaftView } from '../observer.ts';
import type { Judge } from './judge.ts';

/** Syncs of one server that have not ended; `early` of them began before the heal, on a disk that may have been slow. */
interface Syncs {
  underWay: number;
  early: number;
}

/** The servers that run now, as seen from outside. */
export class Cluster {
  /** By id. */
  readonly running: (RaftView | undefined)[] = [];
  readonly #judge: Judge;
  readonly #syncs: (Syncs | undefined)[] = [];

  constructor(judge: Judge) {
    this.#judge = judge;
  }

  started(node: RaftView): void {
    this.running[node.id] = node;
    this.#syncs[node.id] = { underWay: 0, early: 0 };
  }

  crashed(id: NodeId): void {
    this.running[id] = undefined;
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

  /** The leader that no member of its own membership has left behind; there can be two only for a moment. */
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

  /** Runs, has a disk it can trust, and does not wait for a write of the time before the heal. */
  ready(id: NodeId): boolean {
    return this.running[id]?.inert === false && this.#syncs[id]?.early === 0;
  }

  /** Of the servers that may take part, the one that knows most to be committed. */
  mostCommitted(): RaftView | null {
    let most: RaftView | null = null;
    for (let id = 0; id < this.running.length; id += 1) {
      const node = this.running[id];
      if (node !== undefined && !node.inert && node.commitIndex >= (most?.commitIndex ?? 0))
        most = node;
    }
    return most;
  }

  /** A line for each server. */
  states(): string[] {
    return this.running.flatMap((node) =>
      node === undefined
        ? []
        : [
            `${this.#judge.name(node.id)}: ${node.inert ? 'inert' : node.role} t${node.currentTerm}, log ends at ${node.log.lastIndex} (t${node.log.lastTerm}), commit ${node.commitIndex}`,
          ],
    );
  }
}
