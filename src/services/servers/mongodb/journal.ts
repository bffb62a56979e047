import { TORN_RECORD } from '../../../sim/engine/env.ts';
import type { DiskError, NodeEnv } from '../../../sim/engine/env.ts';
import type { OplogEntry } from './oplog.ts';

const FILE = 'journal';
const FLUSH_TIMER = 'journal-flush';
/** MongoDB's `commitIntervalMs`. */
const FLUSH_EVERY_US = 100_000;

/**
 * The storage engine's journal. Writes are buffered in memory for up to 100 ms, or until a client
 * waits for them (`j: true`, or the default `w: 'majority'`). A crash loses buffered writes. A
 * failed fsync terminates the server.
 */
export class Journal {
  readonly #env: NodeEnv;
  #buffer: OplogEntry[] = [];
  /** Tokens of the last fsync that was started and of the last that completed. */
  #begun = 0;
  #ended = 0;
  #waiting: { readonly sync: number; readonly act: () => void }[] = [];

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  /** Returns the journal's changes, oldest first, and truncates a torn tail. */
  load(): readonly OplogEntry[] {
    const records = this.#env.disk.read(FILE);
    const torn = records.indexOf(TORN_RECORD);
    if (torn >= 0) this.#env.disk.truncate(FILE, torn);
    return (torn >= 0 ? records.slice(0, torn) : records) as readonly OplogEntry[];
  }

  /** Buffers one command's changes as a single atomic record. */
  write(entry: OplogEntry): void {
    if (this.#buffer.length === 0) this.#env.setTimer(FLUSH_TIMER, FLUSH_EVERY_US);
    this.#buffer.push(entry);
  }

  /** Calls `act` once all earlier writes are durable. */
  whenSafe(act: () => void): void {
    this.#flush();
    if (this.#begun === this.#ended) act();
    else this.#waiting.push({ sync: this.#begun, act });
  }

  onTimer(name: string): boolean {
    if (name !== FLUSH_TIMER) return false;
    this.#flush();
    return true;
  }

  onSynced(sync: number, failure: DiskError | null): void {
    if (failure !== null) this.#env.exit('the journal could not be written');
    this.#ended = sync;
    const free = this.#waiting.filter((one) => one.sync <= sync);
    this.#waiting = this.#waiting.filter((one) => one.sync > sync);
    for (const { act } of free) act();
  }

  #flush(): void {
    if (this.#buffer.length === 0) return;
    this.#env.cancelTimer(FLUSH_TIMER);
    for (const entry of this.#buffer) this.#env.disk.append(FILE, entry);
    this.#buffer = [];
    this.#begun += 1;
    this.#env.disk.sync(this.#begun);
  }
}
