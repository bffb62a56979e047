import type { NodeId } from '../../../../sim/index.ts';
import type { Exemption } from '../../../kit/exemption.ts';
import type { MonitorContext } from '../../../kit/protocol.ts';
import type { MessagingConfig } from '../config.ts';
import type { Entry } from '../records.ts';
import type { Roles } from '../roles.ts';

/** The entries that one node lost before their fsync, and has not fetched again. */
class LostEntries {
  readonly lost: Set<Entry> = new Set();
  readonly #unsynced = new Set<Entry>();
  /** The faults that took the node down when it lost each entry. */
  readonly causes: Map<Entry, Exemption['faults']> = new Map();
  readonly #context: MonitorContext;
  readonly #node: NodeId | null;
  #appendedUs = 0;

  constructor(context: MonitorContext, node: NodeId | null) {
    this.#context = context;
    this.#node = node;
  }

  appended(entry: Entry): void {
    this.#appendedUs = this.#context.nowUs();
    this.#unsynced.add(entry);
    this.lost.delete(entry);
  }

  /** Each entry that survived is then reported as durable. */
  recovered(): void {
    const faults = this.#context.injected?.list({
      traits: ['restarts', 'loses-unsynced-data'],
      nodes: [this.#node!],
      sinceUs: this.#appendedUs,
    });
    for (const entry of this.#unsynced) {
      this.lost.add(entry);
      this.causes.set(entry, faults);
    }
    this.#unsynced.clear();
  }

  durable(entry: Entry): void {
    this.#unsynced.delete(entry);
    this.lost.delete(entry);
  }
}

/** Works out which transfers `flush: async` has lost. */
export class FlushLosses {
  readonly broker: LostEntries;
  readonly replica: LostEntries;
  /** The kind of record whose acknowledgement A relies on. */
  readonly #kind: 'half' | 'message';
  readonly #awaitsReplica: boolean;

  constructor(context: MonitorContext<MessagingConfig>, { broker, replica }: Roles) {
    const { mode, replication } = context.config;
    this.broker = new LostEntries(context, broker);
    this.replica = new LostEntries(context, replica);
    this.#kind = mode === 'half' ? 'half' : 'message';
    this.#awaitsReplica = replication === 'sync';
  }

  /** With synchronous replication, both copies must have been lost. */
  explain(key: string): Exemption | null {
    for (const entry of this.broker.lost) {
      const { record } = entry;
      if (record.kind !== this.#kind || record.content.key !== key) continue;
      if (!this.#awaitsReplica || this.replica.lost.has(entry))
        return {
          reason: `the broker lost ${key} before its fsync, as flush: async allows`,
          setting: 'flush',
          faults: this.broker.causes.get(entry),
        };
    }
    return null;
  }
}
