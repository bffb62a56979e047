import { TORN_RECORD } from '../../../sim/engine/env.ts';
import type { DiskError, NodeEnv } from '../../../sim/engine/env.ts';
import type { Effect } from './store.ts';

const FILE = 'journal';
const FLUSH_TIMER = 'journal-flush';
/** MongoDB's `commitIntervalMs`. */
const FLUSH_EVERY_US = 100_000;

/**
 * The journal of the storage engine. Writes stay in the memory of the process until somebody waits for them (`j: true`, or the default
 * `w: 'majority'`), at most 100 ms: what was not waited for is lost with the process. A failed sync ends the server.
 */
export class Journal {
  readonly #env: NodeEnv;
  #buffer: (readonly Effect[])[] = [];
  /** The last sync that was begun, and the last that has ended. */
  #begun = 0;
  #ended = 0;
  #waiting: { readonly sync: number; readonly act: () => void }[] = [];

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  /** Oldest first, without a torn end. */
  load(): readonly Effect[] {
    const records = this.#env.disk.read(FILE);
    const torn = records.indexOf(TORN_RECORD);
    if (torn >= 0) this.#env.disk.truncate(FILE, torn);
    return (
      (torn >= 0 ? records.slice(0, torn) : records) as readonly (readonly Effect[])[]
    ).flat();
  }

  /** What one command has changed: it is there as a whole or not at all. */
  write(effects: readonly Effect[]): void {
    if (effects.length === 0) return;
    if (this.#buffer.length === 0) this.#env.setTimer(FLUSH_TIMER, FLUSH_EVERY_US);
    this.#buffer.push(effects);
  }

  /** Acts once all that was written so far is durable. */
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
    for (const effects of this.#buffer) this.#env.disk.append(FILE, effects);
    this.#buffer = [];
    this.#begun += 1;
    this.#env.disk.sync(this.#begun);
  }
}
