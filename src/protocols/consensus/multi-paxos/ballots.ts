/**
 * Generates ballots (proposal numbers). "Different proposers choose their numbers from disjoint
 * sets of numbers" (Lamport 2001, §2.5): server i of n uses the ballots b with b mod n = i.
 */
export class Ballots {
  readonly #serverIndex: number;
  readonly #servers: number;

  constructor(serverIndex: number, servers: number) {
    this.#serverIndex = serverIndex;
    this.#servers = servers;
  }

  /** Returns this server's lowest ballot that is greater than `ballot`. */
  above(ballot: number): number {
    const next = ballot + 1;
    const offset = (this.#serverIndex - (next % this.#servers) + this.#servers) % this.#servers;
    return next + offset;
  }
}
