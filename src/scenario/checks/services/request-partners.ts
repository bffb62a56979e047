import type { NodeId } from '../../../sim/engine/env.ts';

/**
 * Which node each request was last talked about with: who answered it, or was asked in vain.
 * @internal
 */
export class RequestPartners {
  /** By node: whom it last sent something to, or heard from. */
  readonly #partner: NodeId[] = [];
  /** By node: the operation that it has under way; -1 or absent: none. */
  readonly #open: number[] = [];
  /** By operation, of those that have ended. */
  readonly #ended: NodeId[] = [];

  talks(node: NodeId, partner: NodeId): void {
    this.#partner[node] = partner;
  }

  begins(node: NodeId, operation: number): void {
    this.#open[node] = operation;
  }

  ends(node: NodeId): void {
    const operation = this.#open[node] ?? -1;
    if (operation < 0) return;
    this.#ended[operation] = this.#partner[node] ?? -1;
    this.#open[node] = -1;
  }

  /** By operation; -1 or absent: nobody. */
  all(): readonly NodeId[] {
    const all = [...this.#ended];
    for (let node = 0; node < this.#open.length; node += 1) {
      const operation = this.#open[node] ?? -1;
      if (operation >= 0) all[operation] = this.#partner[node] ?? -1;
    }
    return all;
  }
}
