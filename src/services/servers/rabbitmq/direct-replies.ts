import type { Broker } from './broker.ts';
import { AmqpError } from './errors.ts';
import { readProperties, writeProperties } from './properties.ts';
import type { Queue } from './queue.ts';
import { parseQueueSettings } from './queue-settings.ts';

export const REPLY_TO = 'amq.rabbitmq.reply-to';

/** The direct reply-to address of one channel. It is a queue that ends with its only consumer. */
export class DirectReplies {
  readonly #broker: Broker;
  #queue: Queue | null = null;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  /** Creates the queue for the channel's reply consumer. */
  open(name: string, noAck: boolean): Queue {
    if (this.#address !== null) throw refuse('reply consumer already set');
    if (!noAck) throw refuse('reply consumer cannot acknowledge');
    const flags = { durable: false, exclusive: false, autoDelete: true };
    this.#queue = this.#broker.declareQueue(
      parseQueueSettings(name, flags, new Map()),
      this,
      false,
    );
    return this.#queue;
  }

  /** Replaces the pseudo-queue in the `reply_to` property with the channel's own address. */
  addAddress(encoded: string): string {
    if (!encoded.includes(REPLY_TO)) return encoded;
    const properties = readProperties(encoded);
    if (properties.replyTo !== REPLY_TO) return encoded;
    if (this.#address === null) throw refuse('fast reply consumer does not exist');
    return writeProperties({ ...properties, replyTo: this.#address });
  }

  get #address(): string | null {
    return this.#queue !== null && this.#queue.consumers > 0 ? this.#queue.settings.name : null;
  }
}

function refuse(text: string): AmqpError {
  return new AmqpError('PRECONDITION_FAILED', text);
}
