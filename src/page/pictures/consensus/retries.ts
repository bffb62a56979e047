import { Kind } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { RunModel } from '../../model/run-model.ts';
import { findEntry, getEntryTerm, type Replica } from './replicas.ts';

interface Entry {
  readonly index: number;
  readonly term: number;
  readonly command?: { readonly session?: number; readonly sequence?: number } | null;
}

/** Raft's AppendEntries has entries, and the Accept of Multi-Paxos has slots and values. */
interface Proposal {
  readonly entries?: readonly Entry[];
  readonly slots?: readonly number[];
  readonly values?: readonly (Pick<Entry, 'command'> & { readonly madeIn: number })[];
}

/** Finds the entries that repeat a client's request, which a state machine must not execute again. */
export class Retries {
  /** For each `index term`, all entries with the same session and sequence number. */
  readonly #copies = new Map<string, readonly Entry[]>();

  constructor(model: RunModel) {
    const byRequest = new Map<string, Entry[]>();
    for (const [row, kind] of model.data.rows.kind.entries()) {
      if (kind !== Kind.SEND) continue;
      for (const entry of listEntries(model.payload(row) as Proposal)) {
        const { session = 0, sequence = 0 } = entry.command ?? {};
        const position = `${entry.index} ${entry.term}`;
        if (session === 0 || this.#copies.has(position)) continue;
        const copies = getOrCreate(byRequest, `${session} ${sequence}`, () => []);
        copies.push(entry);
        this.#copies.set(position, copies);
      }
    }
  }

  /** Whether the server's log has the same request at a lower index. */
  has(replica: Replica, index: number): boolean {
    const getTerm = (at: number): number => getEntryTerm(findEntry(replica, at) ?? '');
    const copies = this.#copies.get(`${index} ${getTerm(index)}`) ?? [];
    return copies.some((copy) => copy.index < index && copy.term === getTerm(copy.index));
  }
}

function listEntries({ entries = [], slots, values }: Proposal): readonly Entry[] {
  if (slots === undefined || values === undefined) return entries;
  return values.map((value, at) => ({ ...value, index: slots[at]!, term: value.madeIn }));
}
