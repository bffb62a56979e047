import { AmqpError } from './errors.ts';
import type { QueuedMessage } from './messages.ts';
import type { QueueSettings } from './queue-settings.ts';

export interface Consumer {
  readonly tag: string;
  readonly hasRoom: boolean;
  readonly isExclusive: boolean;
  /** The `x-priority` argument. */
  readonly priority: number;
  take(held: QueuedMessage): void;
  /** Called when the queue is deleted. */
  cancelled(): void;
}

/** The consumers of one queue. */
export class Consumers {
  readonly #settings: QueueSettings;
  /** In round-robin order, with the next consumer first. A single active consumer stays first. */
  #all: Consumer[] = [];

  constructor(settings: QueueSettings) {
    this.#settings = settings;
  }

  get count(): number {
    return this.#all.length;
  }

  /** Throws if the consumer or an existing one is exclusive. Quorum queues ignore that flag. */
  add(consumer: Consumer): void {
    const { name, isQuorum } = this.#settings;
    if (!isQuorum && this.#all.some((other) => other.isExclusive || consumer.isExclusive))
      throw new AmqpError('ACCESS_REFUSED', `queue '${name}' in vhost '/' in exclusive use`);
    this.#all.push(consumer);
  }

  remove(consumer: Consumer): void {
    this.#all = this.#all.filter((other) => other !== consumer);
  }

  cancelAll(): void {
    for (const consumer of this.#all.splice(0)) consumer.cancelled();
  }

  /** Chooses who gets the next message, among those with prefetch capacity and the top priority. */
  takeTurn(): Consumer | null {
    if (this.#settings.hasSingleActiveConsumer === true)
      return this.#all[0]?.hasRoom === true ? this.#all[0] : null;
    let next: Consumer | null = null;
    for (const consumer of this.#all)
      if (consumer.hasRoom && consumer.priority > (next?.priority ?? -Infinity)) next = consumer;
    if (next !== null) this.#all.push(...this.#all.splice(this.#all.indexOf(next), 1));
    return next;
  }
}
