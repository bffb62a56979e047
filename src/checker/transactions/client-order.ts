import { NEVER } from '../../history/index.ts';
import { buildProgramOrder, type ProgramOrder } from '../consistency/program-order.ts';
import type { Transaction } from './transaction.ts';

export type ClientInterval = Pick<Transaction, 'process' | 'invoke' | 'precedesFrom'>;

export const precedesInSession = (a: ClientInterval, b: ClientInterval): boolean =>
  a.process === b.process && a.precedesFrom <= b.invoke;

/** Program order for a list of transactions, by their indices in the list. */
export class ClientOrder {
  readonly #order: ProgramOrder;
  readonly #idOfStep: Int32Array;
  readonly #stepOfId: Int32Array;

  constructor(all: readonly ClientInterval[]) {
    const { order, row } = buildProgramOrder({
      length: all.length,
      getProcess: (id) => all[id]!.process,
      isOptional: (id) => all[id]!.precedesFrom === NEVER,
      endsBefore: (a, b) => precedesInSession(all[a]!, all[b]!),
      getStart: (id) => id,
    });
    this.#order = order;
    this.#idOfStep = row;
    this.#stepOfId = new Int32Array(all.length);
    row.forEach((id, step) => (this.#stepOfId[id] = step));
  }

  /** Calls `link` with each immediate predecessor of a transaction. */
  linkPredecessors(id: number, link: (from: number, to: number) => void): void {
    const { byEnd, pastStart, pastEnd } = this.#order;
    const step = this.#stepOfId[id]!;
    for (let at = pastStart[step]!; at < pastEnd[step]!; at += 1)
      link(this.#idOfStep[byEnd[at]!]!, id);
  }

  /** Transactions with the same lane have the same client, and do not overlap. */
  getLane(id: number): number {
    return this.#order.chain[this.#stepOfId[id]!]!;
  }
}
