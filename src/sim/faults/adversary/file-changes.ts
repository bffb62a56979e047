// Predicts the next file changes of a node. Synchronous calls leave no event between two changes,
// so a crash in the middle of them must be ordered in advance.

import type { NodeId } from '../../engine/env.ts';
import type { RandomStream } from '../../engine/random.ts';

export interface DueChange {
  /** Its position among the node's next changes, from 1. */
  readonly nth: number;
  /** Whether it is housekeeping, such as a compaction, and no part of each request. */
  readonly isRare: boolean;
}

interface NodeChanges {
  count: number;
  lastKind: number;
  /** The count at the latest change of each kind. */
  readonly positions: Map<number, number>;
}

/** No request is expected to cause more changes. */
const MAX_NTH = 16;
/** A change is rare if this many requests fit between two of its kind. */
const RARE_FACTOR = 3;

export class FileChanges {
  readonly #nodes: NodeChanges[] = [];
  /** The number of changes from one of each kind to the next. All nodes run the same code. */
  readonly #periods = new Map<number, number>();
  /** About the number of changes that one request causes, or null until an fsync has recurred. */
  #requestLength: number | null = null;

  /** Whether a node has synced its files more than once. */
  get hasSyncs(): boolean {
    return this.#requestLength !== null;
  }

  /** Records a change, and returns whether it is rare. */
  add(node: NodeId, hash: number, isSync: boolean): boolean {
    const changes = (this.#nodes[node] ??= { count: 0, lastKind: 0, positions: new Map() });
    // An fsync names no file, so the change before it tells which one it is.
    const kind = isSync ? ~changes.lastKind : hash;
    if (!isSync) changes.lastKind = hash;
    changes.count += 1;
    const previous = changes.positions.get(kind);
    const period = changes.count - (previous ?? 0);
    changes.positions.set(kind, changes.count);
    // The first changes of a process belong to its start, and do not recur.
    if (previous === undefined && period <= MAX_NTH) return false;
    this.#periods.set(kind, period);
    if (isSync) this.#requestLength = Math.max(2, Math.min(this.#requestLength ?? MAX_NTH, period));
    return this.#isRare(period);
  }

  /** Returns the positions of the rare changes, if the node's next request is to cause them. */
  listHousekeeping(node: NodeId): number[] {
    const changes = this.#nodes[node];
    if (changes === undefined) return [];
    const due = [...this.#periods]
      .filter(([, period]) => this.#isRare(period))
      .map(([kind, period]) => (changes.positions.get(kind) ?? 0) + period - changes.count)
      .filter((nth) => nth >= 1 && nth <= MAX_NTH);
    return due.some((nth) => nth <= (this.#requestLength ?? MAX_NTH) + 1) ? due : [];
  }

  /** Draws a change before which some work is half done. Returns undefined for a node without files. */
  drawChange(node: NodeId, stream: RandomStream): DueChange | undefined {
    if (this.#nodes[node] === undefined) return undefined;
    const rare = this.listHousekeeping(node);
    if (rare.length > 0) return { nth: stream.pick(rare) + stream.below(2), isRare: true };
    return {
      nth: stream.between(2, (this.#requestLength ?? 4) + stream.pick([0, 0, 0, 3])),
      isRare: false,
    };
  }

  #isRare(period: number): boolean {
    return period > Math.min(MAX_NTH, RARE_FACTOR * (this.#requestLength ?? MAX_NTH));
  }
}
