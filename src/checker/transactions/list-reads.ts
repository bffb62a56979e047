import { addToGroup, getOrCreate } from '../../util/index.ts';
import type { Transaction } from './transaction.ts';

/**
 * One read of a list. The first `base` elements were written by other transactions, and the
 * reader's own appends follow.
 */
export interface ListRead {
  readonly transaction: number;
  readonly key: number;
  readonly list: Int32Array;
  readonly base: number;
  /** Whether the read agrees with the transaction's earlier reads and appends. */
  readonly internal: boolean;
  /** Whether the transaction also appended to the key, before or after the read. */
  readonly updates: boolean;
  /** An element of the list that the transaction appended only after this read. */
  readonly future: number | undefined;
}

/** The append that wrote an element. */
interface Append {
  readonly transaction: number;
  /** Whether this was the transaction's last append to the key. */
  last: boolean;
}

/**
 * All appends to and reads of one key. Transactions are identified by their index in the full list.
 */
export interface ListKey {
  readonly key: number;
  readonly appends: Map<number, Append>;
  readonly reads: ListRead[];
}

/** Returns undefined if two transactions that may both have committed append the same element. */
export function collectLists(
  all: readonly Transaction[],
): { keys: Map<number, ListKey> } | undefined {
  const keys = new Map<number, ListKey>();
  const at = (key: number): ListKey => {
    return getOrCreate(keys, key, () => ({ key, appends: new Map(), reads: [] }));
  };
  // Process aborted transactions last, so that an element which was retried is attributed to the
  // retry.
  for (const aborted of [false, true])
    for (const [transaction, { outcome, steps }] of all.entries()) {
      if ((outcome === 'aborted') !== aborted) continue;
      const previous = new Map<number, Append>();
      for (const step of steps) {
        if (step.f !== 'append') continue;
        const { appends } = at(step.key);
        const known = appends.get(step.value);
        if (known !== undefined) {
          if (aborted) continue;
          return undefined;
        }
        const before = previous.get(step.key);
        if (before !== undefined) before.last = false;
        const append = { transaction, last: true };
        previous.set(step.key, append);
        appends.set(step.value, append);
      }
    }
  for (const [transaction, { outcome, steps }] of all.entries())
    if (outcome === 'committed') collectReads(transaction, steps, at);
  return { keys };
}

function collectReads(
  transaction: number,
  steps: Transaction['steps'],
  at: (key: number) => ListKey,
): void {
  const appended = new Map<number, number[]>();
  for (const { f, key, value } of steps) {
    if (f === 'read') continue;
    addToGroup(appended, key, value);
  }
  /**
   * The number of appends that the transaction has made to each key so far. `found` holds its first
   * read of each key.
   */
  const done = new Map<number, number>();
  const found = new Map<number, ListRead>();
  for (const { f, key, value } of steps) {
    if (f !== 'read') {
      done.set(key, (done.get(key) ?? 0) + 1);
      continue;
    }
    const list = value as Int32Array;
    const appends = appended.get(key) ?? [];
    const count = done.get(key) ?? 0;
    const ownSeen = endsWith(list, appends, count);
    const base = ownSeen ? list.length - count : list.length;
    const before = found.get(key);
    const read = {
      transaction,
      key,
      list,
      base,
      updates: appends.length > 0,
      internal: ownSeen && (before === undefined || hasSamePrefix(before, list, base)),
      future:
        appends.length > count ? appends.slice(count).find((e) => list.includes(e)) : undefined,
    };
    if (before === undefined) found.set(key, read);
    at(key).reads.push(read);
  }
}

const hasSamePrefix = (before: ListRead, list: Int32Array, base: number): boolean => {
  if (before.base !== base) return false;
  for (let at = 0; at < base; at += 1) if (before.list[at] !== list[at]) return false;
  return true;
};

/** Whether the list ends with the first `count` elements of `appends`. */
const endsWith = (list: Int32Array, appends: readonly number[], count: number): boolean => {
  const start = list.length - count;
  if (start < 0) return false;
  for (let at = 0; at < count; at += 1) if (list[start + at] !== appends[at]) return false;
  return true;
};
