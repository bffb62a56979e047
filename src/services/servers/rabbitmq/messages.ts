/** A message as it was published; its properties as they came, one character a byte. Never changed. */
export interface Message {
  readonly exchange: string;
  readonly key: string;
  readonly properties: string;
  readonly body: string;
  readonly isPersistent: boolean;
  /** Its own time to live, ms. */
  readonly ttlMs: number | null;
}

/** A message in a queue, or on its way to a consumer. */
export interface Held {
  /** Its place in the queue, which it keeps when it comes back. */
  readonly number: number;
  readonly message: Message;
  readonly expiresMs: number | null;
  isRedelivered: boolean;
}
