import type { NodeId } from '../engine/env.ts';

/**
 * Counts the faults that hold each node in a state, so that the node is released only when the last
 * one ends.
 */
export class Holds {
  readonly #counts = new Map<NodeId, number>();

  add(node: NodeId): void {
    this.#counts.set(node, (this.#counts.get(node) ?? 0) + 1);
  }

  isHeld(node: NodeId): boolean {
    return (this.#counts.get(node) ?? 0) > 0;
  }

  /** Removes one hold. Returns true if no hold remains. */
  release(node: NodeId): boolean {
    const left = (this.#counts.get(node) ?? 0) - 1;
    this.#counts.set(node, Math.max(0, left));
    return left <= 0;
  }
}

/**
 * Tracks overlapping clock drifts for each node. The most recent drift applies, and the previous
 * one resumes when it ends.
 */
export class Drifts {
  readonly #drifts = new Map<NodeId, { readonly ppm: number }[]>();

  /** Adds a drift and returns a function that removes it. */
  add(node: NodeId, ppm: number): () => void {
    const list = this.#drifts.get(node) ?? [];
    this.#drifts.set(node, list);
    const drift = { ppm };
    list.push(drift);
    return () => {
      list.splice(list.indexOf(drift), 1);
    };
  }

  /** Returns the drift that currently applies, in parts per million. */
  of(node: NodeId): number {
    return this.#drifts.get(node)?.at(-1)?.ppm ?? 0;
  }
}

/** Tracks which nodes are held down, paused or frozen by any fault of a run. */
export class NodeHolds {
  readonly down: Holds = new Holds();
  readonly paused: Holds = new Holds();
  readonly frozen: Holds = new Holds();
  readonly drifts: Drifts = new Drifts();
}
