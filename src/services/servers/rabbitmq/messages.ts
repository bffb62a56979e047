/** An immutable published message. The encoded properties and the body are latin1 strings. */
export interface Message {
  readonly exchange: string;
  readonly key: string;
  /** Further routing keys, from the CC and BCC headers. */
  readonly copyKeys: readonly string[];
  readonly priority: number;
  readonly properties: string;
  readonly body: string;
  readonly isPersistent: boolean;
  /** The per-message TTL in ms. */
  readonly ttlMs: number | null;
}

/** A message that is in a queue, or delivered but not yet acknowledged. */
export interface QueuedMessage {
  /**
   * The sequence number in the queue, which restores the message's position when it is requeued.
   */
  readonly number: number;
  readonly message: Message;
  readonly expiresMs: number | null;
  /** How often the message has been delivered, including a current delivery. */
  deliveries: number;
}
