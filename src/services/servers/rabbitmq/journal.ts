import { recoverLog, type DiskError, type NodeEnv, type RandomStream } from '../../../sim/index.ts';
import type { Binding, Exchange } from './routing.ts';
import type { Message } from './messages.ts';
import type { QueueSettings } from './queue-settings.ts';

/**
 * A durable state change. Messages are identified by their queue and their sequence number in it.
 */
export type Entry =
  | readonly ['exchange', Exchange]
  | readonly ['exchange gone', string]
  | readonly ['queue', QueueSettings]
  | readonly ['queue gone', string]
  | readonly ['bind', Binding]
  | readonly ['unbind', Binding]
  | readonly ['message', string, number, Message, expiresMs: number | null]
  | readonly ['delivered', string, number, deliveries: number]
  | readonly ['gone', string, number];

const FILE = 'rabbitmq';
const FLUSH = 'journal-flush';
const FLUSH_REST = 'journal-flush-rest';
/**
 * Entries are written in batches. A crash loses the unwritten ones, none of which have been
 * confirmed.
 */
const FLUSH_AFTER_US = 5_000;
const MIN_ENTRIES_TO_COMPACT = 2_000;

/** The server's on-disk journal. Publisher confirms wait until their messages are durable. */
export class Journal {
  readonly #env: NodeEnv;
  readonly #random: RandomStream;
  /** Returns the live state, for compaction. */
  readonly #snapshot: () => readonly Entry[];
  #unwritten: Entry[] = [];
  #waiting: (() => void)[] = [];
  readonly #syncing = new Map<number, readonly (() => void)[]>();
  #lastToken = 0;
  #written = 0;
  #compactAt = MIN_ENTRIES_TO_COMPACT;

  constructor(env: NodeEnv, snapshot: () => readonly Entry[]) {
    this.#env = env;
    this.#random = env.random('rabbitmq journal');
    this.#snapshot = snapshot;
  }

  load(): readonly Entry[] {
    return recoverLog<readonly Entry[]>(this.#env.disk, FILE, (records) => records.flat());
  }

  write(entry: Entry): void {
    if (this.#unwritten.length === 0 && this.#waiting.length === 0)
      this.#env.setTimer(FLUSH, FLUSH_AFTER_US);
    this.#unwritten.push(entry);
  }

  /** Calls `act` once all earlier entries are durable. */
  whenSafe(act: () => void): void {
    if (this.#unwritten.length > 0) this.#waiting.push(act);
    else if (this.#syncing.size > 0)
      this.#syncing.set(this.#lastToken, [...this.#syncing.get(this.#lastToken)!, act]);
    else act();
  }

  flush(): void {
    if (this.#unwritten.length === 0) return;
    const { disk } = this.#env;
    this.#written += this.#unwritten.length;
    // If a power loss undoes the compaction, later entries must still follow these.
    disk.append(FILE, this.#unwritten);
    if (this.#written >= this.#compactAt) {
      const all = this.#snapshot();
      disk.put(FILE, all);
      this.#written = all.length;
      this.#compactAt = Math.max(MIN_ENTRIES_TO_COMPACT, 2 * all.length);
    }
    this.#lastToken += 1;
    this.#syncing.set(this.#lastToken, this.#waiting);
    this.#unwritten = [];
    this.#waiting = [];
    disk.sync(this.#lastToken);
  }

  onTimer(name: string): boolean {
    if (name === FLUSH) this.#flushFirstQueues();
    else if (name === FLUSH_REST) this.flush();
    return name === FLUSH || name === FLUSH_REST;
  }

  /**
   * Each queue of RabbitMQ writes on its own schedule, so a crash can keep the changes of one queue
   * and lose those of another. Here one queue writes later than the others.
   */
  #flushFirstQueues(): void {
    // Messages must not overtake the declaration or deletion of their queue.
    const from = this.#unwritten.findLastIndex((entry) => findQueue(entry) === null) + 1;
    const queues = [...new Set(this.#unwritten.slice(from).map(findQueue))];
    if (queues.length < 2) {
      this.flush();
      return;
    }
    const lateQueue = this.#random.pick(queues);
    const isLate = (entry: Entry, at: number): boolean =>
      at >= from && findQueue(entry) === lateQueue;
    const first = this.#unwritten.filter((entry, at) => !isLate(entry, at));
    this.#unwritten = this.#unwritten.filter(isLate);
    this.#written += first.length;
    this.#env.disk.append(FILE, first);
    this.#env.setTimer(FLUSH_REST, FLUSH_AFTER_US);
  }

  onSynced(token: number, error: DiskError | null): void {
    if (error !== null) this.#env.exit('the disk has failed');
    const acts = this.#syncing.get(token) ?? [];
    this.#syncing.delete(token);
    for (const act of acts) act();
  }
}

/** Returns the queue of an entry about a message, and null for other entries. */
function findQueue([kind, subject]: Entry): string | null {
  return kind === 'message' || kind === 'delivered' || kind === 'gone' ? subject : null;
}
