import type { NodeId } from '../../../sim/engine/env.ts';
import { reachedBy } from '../../kit/reached-by.ts';

interface Follower {
  /** How many writes it counts for. */
  length: number;
  /** How many were sent to it. */
  next: number;
  /** When the last message was sent that it has answered, and when its answer came. */
  askedUs: number;
  heardUs: number;
}

const NEVER = -Infinity;

/** What a primary knows of the other copies. */
export class Followers {
  readonly #all: ReadonlyMap<NodeId, Follower>;

  constructor(others: readonly NodeId[]) {
    this.#all = new Map(
      others.map((id) => [id, { length: 0, next: 0, askedUs: NEVER, heardUs: NEVER }]),
    );
  }

  /** All that is known was said to an earlier primary. */
  forget(length: number): void {
    for (const follower of this.#all.values())
      Object.assign(follower, { length: 0, next: length, askedUs: NEVER, heardUs: NEVER });
  }

  /** How many writes were sent to it, before these. */
  sent(id: NodeId, length: number): number {
    const follower = this.#all.get(id)!;
    const { next } = follower;
    follower.next = length;
    return next;
  }

  /** For how many writes it counts. */
  lengthOf(id: NodeId): number {
    return this.#all.get(id)!.length;
  }

  /** It begins anew from there, and may count for less than before. */
  joined(id: NodeId, common: number, length: number): void {
    Object.assign(this.#all.get(id)!, { length: common, next: length });
  }

  /** It has so many writes, and says so to what was sent then. */
  answered(
    id: NodeId,
    { length, sentUs }: { readonly length: number; readonly sentUs: number },
    nowUs: number,
  ): void {
    const follower = this.#all.get(id)!;
    follower.length = Math.max(follower.length, length);
    follower.askedUs = Math.max(follower.askedUs, sentUs);
    follower.heardUs = nowUs;
  }

  /** How many writes `copies` copies have, the primary with `own` among them. */
  heldBy(copies: number, own: number): number {
    const lengths = [own];
    for (const { length } of this.#all.values()) lengths.push(length);
    return reachedBy(copies, lengths);
  }

  /** Since when a majority, the primary among them, has surely followed nobody else. */
  majorityAskedUs(nowUs: number): number {
    const asked = [nowUs];
    for (const { askedUs } of this.#all.values()) asked.push(askedUs);
    return reachedBy(((this.#all.size + 1) >> 1) + 1, asked);
  }

  /** How many have answered since then. */
  heardSince(sinceUs: number): number {
    return [...this.#all.values()].filter(({ heardUs }) => heardUs >= sinceUs).length;
  }
}
