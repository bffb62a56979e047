/**
 * Generates ballots (proposal numbers). "Different proposers choose their numbers from disjoint
 * sets of numbers" (Lamport 2001, §2.5): server i of n uses the ballots b with b mod n = i.
 */
export class Ballots {
  readonly #place: number;
  readonly #servers: number;

  constructor(place: number, servers: number) {
    this.#place = place;
    this.#servers = servers;
  }

  /** Returns this server's lowest ballot that is greater than `ballot`. */
  above(ballot: number): number {
    const next = ballot + 1;
    const behind = (this.#place - (next % this.#servers) + this.#servers) % this.#servers;
    return next + behind;
  }
}
