import type { NodeId } from '../../../sim/index.ts';
import { findQuorumValue } from '../../kit/reached-by.ts';

interface Follower {
  /** Number of writes that the follower has acknowledged. */
  length: number;
  /** Number of writes sent to the follower. */
  next: number;
  /**
   * Send time of the last message that the follower responded to. `heardUs` is when that response
   * arrived.
   */
  sentAtUs: number;
  heardUs: number;
}

const NEVER = -Infinity;

/** A primary's replication state for the other replicas. */
export class Followers {
  readonly #all: ReadonlyMap<NodeId, Follower>;

  constructor(others: readonly NodeId[]) {
    this.#all = new Map(
      others.map((id) => [id, { length: 0, next: 0, sentAtUs: NEVER, heardUs: NEVER }]),
    );
  }

  /** Resets the state for a new primary, because earlier acknowledgements do not count. */
  reset(length: number): void {
    for (const follower of this.#all.values())
      Object.assign(follower, { length: 0, next: length, sentAtUs: NEVER, heardUs: NEVER });
  }

  /**
   * Records that `length` writes have been sent to the follower, and returns the previous count.
   */
  sent(id: NodeId, length: number): number {
    const follower = this.#all.get(id)!;
    const { next } = follower;
    follower.next = length;
    return next;
  }

  /** Returns the number of writes that the follower has acknowledged. */
  ackedLength(id: NodeId): number {
    return this.#all.get(id)!.length;
  }

  /**
   * Restarts replication from the common prefix, which may be shorter than the acknowledged length.
   */
  joined(id: NodeId, acknowledged: number, length: number): void {
    Object.assign(this.#all.get(id)!, { length: acknowledged, next: length });
  }

  /**
   * Records that the follower acknowledged `length` writes in response to a message sent at
   * `sentUs`.
   */
  recordAck(
    id: NodeId,
    { length, sentUs }: { readonly length: number; readonly sentUs: number },
    nowUs: number,
  ): void {
    const follower = this.#all.get(id)!;
    follower.length = Math.max(follower.length, length);
    follower.sentAtUs = Math.max(follower.sentAtUs, sentUs);
    follower.heardUs = nowUs;
  }

  /**
   * Returns the number of writes that at least `replicas` replicas have. The primary has
   * `primaryLength`.
   */
  heldBy(replicas: number, primaryLength: number): number {
    const lengths = [primaryLength];
    for (const { length } of this.#all.values()) lengths.push(length);
    return findQuorumValue(replicas, lengths);
  }

  /**
   * Returns the latest time at which a majority, including the primary, is known to have followed
   * it.
   */
  majorityConfirmedUs(nowUs: number): number {
    const times = [nowUs];
    for (const { sentAtUs } of this.#all.values()) times.push(sentAtUs);
    return findQuorumValue(((this.#all.size + 1) >> 1) + 1, times);
  }

  /** Returns the number of followers that have responded since `sinceUs`. */
  heardSince(sinceUs: number): number {
    return [...this.#all.values()].filter(({ heardUs }) => heardUs >= sinceUs).length;
  }
}
