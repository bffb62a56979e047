import type { RandomStream } from '../engine/random.ts';
import { createLatencySampler, type LatencyModel } from '../network/latency.ts';
import type { SlotQueueOptions } from './slot-queue.ts';

/**
 * The time that a node needs to process one message. A `list` of times is used in order and then
 * repeated.
 */
export type ServiceTime = LatencyModel | { readonly kind: 'list'; readonly us: readonly number[] };

/**
 * Limits how many messages a node can process. A message waits for a free slot, occupies it for its
 * service time, and then reaches the program, even if its sender has timed out.
 */
export interface Capacity extends Partial<SlotQueueOptions> {
  /**
   * The service time of a message. With null, only the types in {@link messages} take time and a
   * slot.
   */
  readonly service: ServiceTime | null;
  /** Service times by message type, which override {@link service}. */
  readonly messages?: Readonly<Record<string, ServiceTime | null>>;
  /**
   * A message that has been queued for longer is dropped when it reaches a slot. Defaults to no
   * limit.
   */
  readonly maxWaitUs?: number;
}

/** Draws the service time of each message. */
export interface ServiceSampler {
  sampleUs(stream: RandomStream): number;
}

export function createServiceSampler(time: ServiceTime): ServiceSampler {
  return time.kind === 'list' ? new ListSampler(time.us) : { sampleUs: createLatencySampler(time) };
}

/** Cycles through a list of times. */
class ListSampler implements ServiceSampler {
  readonly #timesUs: readonly number[];
  #next = 0;

  constructor(timesUs: readonly number[]) {
    this.#timesUs = timesUs;
  }

  sampleUs(): number {
    const timeUs = this.#timesUs[this.#next]!;
    this.#next = (this.#next + 1) % this.#timesUs.length;
    return timeUs;
  }
}
