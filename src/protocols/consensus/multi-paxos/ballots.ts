/**
 * Ballots: the numbers of proposals. "Different proposers choose their numbers from disjoint sets of numbers" (Lamport 2001,
 * §2.5): of n servers the one at place i has the numbers that leave i when they are divided by n.
 */
export class Ballots {
  readonly #place: number;
  readonly #servers: number;

  constructor(place: number, servers: number) {
    this.#place = place;
    this.#servers = servers;
  }

  /** The lowest ballot of this server above another. */
  above(ballot: number): number {
    const next = ballot + 1;
    const behind = (this.#place - (next % this.#servers) + this.#servers) % this.#servers;
    return next + behind;
  }
}
