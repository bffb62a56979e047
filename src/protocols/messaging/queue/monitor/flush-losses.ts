import type { MessagingConfig } from '../config.ts';
import type { Entry } from '../records.ts';

/** The entries that one node lost before their fsync, and has not fetched again. */
class LostEntries {
  readonly lost: Set<Entry> = new Set();
  readonly #unsynced = new Set<Entry>();

  appended(entry: Entry): void {
    this.#unsynced.add(entry);
    this.lost.delete(entry);
  }

  /** Each entry that survived is then reported as durable. */
  recovered(): void {
    for (const entry of this.#unsynced) this.lost.add(entry);
    this.#unsynced.clear();
  }

  durable(entry: Entry): void {
    this.#unsynced.delete(entry);
    this.lost.delete(entry);
  }
}

/** Works out which transfers `flush: async` has lost. */
export class FlushLosses {
  readonly broker: LostEntries = new LostEntries();
  readonly replica: LostEntries = new LostEntries();
  /** The kind of record whose acknowledgement A relies on. */
  readonly #kind: 'half' | 'message';
  readonly #awaitsReplica: boolean;

  constructor({ mode, replication }: MessagingConfig) {
    this.#kind = mode === 'half' ? 'half' : 'message';
    this.#awaitsReplica = replication === 'sync';
  }

  /** With synchronous replication, both copies must have been lost. */
  explain(key: string): string | null {
    for (const entry of this.broker.lost) {
      const { record } = entry;
      if (record.kind !== this.#kind || record.content.key !== key) continue;
      if (!this.#awaitsReplica || this.replica.lost.has(entry))
        return `the broker lost ${key} before its fsync, as flush: async allows`;
    }
    return null;
  }
}
