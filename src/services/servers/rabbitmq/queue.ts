import type { QueuedMessage, Message } from './messages.ts';

export interface QueueSettings {
  readonly name: string;
  readonly isDurable: boolean;
  readonly isExclusive: boolean;
  readonly isAutoDelete: boolean;
  /** TTL of every message in ms. */
  readonly ttlMs: number | null;
  readonly maxLength: number | null;
  readonly deadLetterExchange: string | null;
  readonly deadLetterKey: string | null;
  /** On a single server, a quorum queue is a durable queue that persists every message. */
  readonly isQuorum: boolean;
}

export interface Consumer {
  readonly tag: string;
  readonly hasRoom: boolean;
  take(held: QueuedMessage): void;
  /** Called when the queue is deleted. */
  cancelled(): void;
}

/** The reason why a message was dead-lettered. */
export type DeathReason = 'rejected' | 'expired' | 'maxlen';

/** The parts of the server that a queue uses. */
export interface QueueDeps {
  readonly nowMs: () => number;
  /** Schedules a call of the queue's `onTimer` at this time. */
  readonly wakeAt: (queue: Queue, timeMs: number) => void;
  readonly died: (queue: Queue, held: QueuedMessage, reason: DeathReason) => void;
  readonly keeps: (
    event: 'message' | 'delivered' | 'gone',
    queue: Queue,
    held: QueuedMessage,
  ) => void;
}

export class Queue {
  readonly settings: QueueSettings;
  /** The connection that has exclusive use of the queue, or null. */
  readonly owner: object | null;
  readonly #deps: QueueDeps;
  #ready: QueuedMessage[] = [];
  readonly #unacked = new Set<QueuedMessage>();
  /** In round-robin order, with the next consumer first. */
  #consumers: Consumer[] = [];
  #lastNumber = 0;
  #wakesAtMs: number | null = null;
  #isDeleted = false;

  constructor(settings: QueueSettings, owner: object | null, deps: QueueDeps) {
    this.settings = settings;
    this.owner = owner;
    this.#deps = deps;
  }

  get length(): number {
    return this.#ready.length;
  }

  get consumers(): number {
    return this.#consumers.length;
  }

  /** All ready and unacknowledged messages, in order. */
  get messages(): readonly QueuedMessage[] {
    return [...this.#unacked, ...this.#ready].sort((one, other) => one.number - other.number);
  }

  keeps({ isPersistent }: Message): boolean {
    const { isDurable, isExclusive, isQuorum } = this.settings;
    return isDurable && !isExclusive && (isPersistent || isQuorum);
  }

  publish(message: Message): void {
    const ttls = [this.settings.ttlMs, message.ttlMs].filter((ttlMs) => ttlMs !== null);
    const expiresMs = ttls.length === 0 ? null : this.#deps.nowMs() + Math.min(...ttls);
    this.#lastNumber += 1;
    const held: QueuedMessage = {
      number: this.#lastNumber,
      message,
      expiresMs,
      isRedelivered: false,
    };
    this.#deps.keeps('message', this, held);
    this.#ready.push(held);
    const { maxLength } = this.settings;
    if (maxLength !== null && this.#ready.length > maxLength)
      this.#deadLetter(this.#ready.shift()!, 'maxlen');
    this.serve();
  }

  /** Adds a message that was recovered from disk. */
  restore(held: QueuedMessage): void {
    this.#lastNumber = Math.max(this.#lastNumber, held.number);
    this.#ready.push(held);
  }

  /** Dispatches ready messages round-robin to the consumers that have prefetch capacity. */
  serve(): void {
    this.#expire();
    while (this.#ready.length > 0) {
      const at = this.#consumers.findIndex(({ hasRoom }) => hasRoom);
      if (at === -1) return;
      const [consumer] = this.#consumers.splice(at, 1);
      this.#consumers.push(consumer!);
      consumer!.take(this.take()!);
    }
  }

  /** Takes the next message, which stays unacknowledged until it is settled or requeued. */
  take(): QueuedMessage | null {
    this.#expire();
    const held = this.#ready.shift();
    if (held === undefined) return null;
    this.#unacked.add(held);
    this.#deps.keeps('delivered', this, held);
    return held;
  }

  settle(held: QueuedMessage): void {
    if (this.#unacked.delete(held)) this.#deps.keeps('gone', this, held);
  }

  reject(held: QueuedMessage): void {
    if (this.#unacked.delete(held)) this.#deadLetter(held, 'rejected');
  }

  /** Requeues messages at their original positions. The caller must then dispatch them. */
  requeue(all: readonly QueuedMessage[]): void {
    if (this.#isDeleted) return;
    for (const held of all) {
      this.#unacked.delete(held);
      held.isRedelivered = true;
    }
    this.#ready = [...all, ...this.#ready].sort((one, other) => one.number - other.number);
  }

  purge(): number {
    const purged = this.#ready;
    this.#ready = [];
    for (const held of purged) this.#deps.keeps('gone', this, held);
    return purged.length;
  }

  add(consumer: Consumer): void {
    this.#consumers.push(consumer);
    this.serve();
  }

  remove(consumer: Consumer): void {
    this.#consumers = this.#consumers.filter((one) => one !== consumer);
  }

  deleted(): void {
    this.#isDeleted = true;
    this.#ready = [];
    this.#unacked.clear();
    for (const consumer of this.#consumers.splice(0)) consumer.cancelled();
  }

  onTimer(): void {
    this.#wakesAtMs = null;
    this.serve();
  }

  /** Messages expire only at the head of the queue. */
  #expire(): void {
    for (;;) {
      const expiresMs = this.#ready[0]?.expiresMs ?? null;
      if (expiresMs === null) return;
      if (expiresMs > this.#deps.nowMs()) {
        if (this.#wakesAtMs !== expiresMs) this.#deps.wakeAt(this, expiresMs);
        this.#wakesAtMs = expiresMs;
        return;
      }
      this.#deadLetter(this.#ready.shift()!, 'expired');
    }
  }

  #deadLetter(held: QueuedMessage, reason: DeathReason): void {
    this.#deps.died(this, held, reason);
    this.#deps.keeps('gone', this, held);
  }
}
