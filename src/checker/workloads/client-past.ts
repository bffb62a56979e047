import type { Operation } from '../../history/index.ts';
import type { ClientOrder } from './workload.ts';

/** Finds what directly precedes an operation in its client. Use it in invocation order. */
export class ClientPast<Entry extends { readonly op: Operation }> {
  readonly #precedes: ClientOrder;
  readonly #entries = new Map<Operation['process'], Entry[]>();

  constructor(precedes: ClientOrder) {
    this.#precedes = precedes;
  }

  /** Replaces an earlier entry of the same operation. */
  add(entry: Entry): void {
    const own = this.#entries.get(entry.op.process) ?? [];
    if (own.at(-1)?.op === entry.op) own.pop();
    own.push(entry);
    this.#entries.set(entry.op.process, own);
  }

  /** Lists the entries that precede `op`, except those that precede another of them. */
  listBefore(op: Operation): Entry[] {
    const own = this.#entries.get(op.process) ?? [];
    const latest = own.findLast((entry) => this.#precedes(entry.op, op));
    if (latest === undefined) return [];
    const kept = own.filter((entry) => !this.#precedes(entry.op, latest.op));
    this.#entries.set(op.process, kept);
    return kept.filter((entry) => this.#precedes(entry.op, op));
  }
}
