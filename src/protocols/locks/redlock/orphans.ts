import type { NodeId } from '../../../sim/engine/env.ts';
import type { Copies } from './copies.ts';

/** What is asked of an attempt to lock. */
interface Attempt {
  readonly keys: readonly string[];
  readonly ended: { readonly atUs: number } | null;
  readonly died: { readonly atUs: number } | null;
}

/** Copies of a lock that nobody wants any more: their attempt was given up, or its client died. */
export class Orphans {
  /** The longest life of one until it expired, µs. */
  #longestUs = 0;
  readonly #nowUs: () => number;
  readonly #copies: Copies;
  readonly #servers: readonly NodeId[];
  /** For so long a release may be under way, µs. */
  readonly #releaseUs: number;
  /** Servers that have no memory now. */
  readonly #down = new Set<NodeId>();

  constructor(nowUs: () => number, copies: Copies, servers: readonly NodeId[], releaseUs: number) {
    this.#nowUs = nowUs;
    this.#copies = copies;
    this.#servers = servers;
    this.#releaseUs = releaseUs;
  }

  started(server: NodeId): void {
    this.#down.delete(server);
  }

  crashed(node: NodeId): void {
    this.#down.add(node);
  }

  /** One that nobody wanted since then has expired. */
  expired(sinceUs: number): void {
    this.#longestUs = Math.max(this.#longestUs, this.#nowUs() - sinceUs);
  }

  /** The longest life of an orphan, with those that still lie on a server, µs. `attempts`: by the value of their copies. */
  longestLifeUs(attempts: ReadonlyMap<string, Attempt>): number {
    let longestUs = this.#longestUs;
    for (const [value, { keys, died, ended }] of attempts) {
      const since = ended ?? died;
      if (since === null) continue;
      const lifeUs = this.#nowUs() - since.atUs;
      const isBeingReleased = died === null && lifeUs <= this.#releaseUs;
      if (lifeUs > longestUs && !isBeingReleased && this.#isLeft(value, keys)) longestUs = lifeUs;
    }
    return longestUs;
  }

  #isLeft(value: string, keys: readonly string[]): boolean {
    return this.#servers.some(
      (server) =>
        !this.#down.has(server) && keys.some((key) => this.#copies.isThere(server, key, value)),
    );
  }
}
