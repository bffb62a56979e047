import type { Transaction } from './transaction.ts';

/** A read of a key: `list` as read; its first `base` elements are what the transaction found there, own appends follow. */
export interface ListRead {
  readonly transaction: number;
  readonly key: number;
  readonly list: Int32Array;
  readonly base: number;
  /** Agrees with what the transaction had read and appended before. */
  readonly internal: boolean;
  /** Whether the transaction appended to the key, before or after. */
  readonly updates: boolean;
  /** An element that the transaction appended only after this read. */
  readonly future: number | undefined;
}

/** Where an element came from. */
interface Append {
  readonly transaction: number;
  /** Whether it was the transaction's last append to the key. */
  last: boolean;
}

/** Everything appended to and read from one key; transactions by index into the whole list. */
export interface ListKey {
  readonly key: number;
  readonly appends: Map<number, Append>;
  readonly reads: ListRead[];
}

/** An element appended to one key by two transactions that may both have committed. */
export interface AppendedTwice {
  readonly key: number;
  readonly element: number;
  readonly transactions: readonly [number, number];
}

export function collectLists(
  all: readonly Transaction[],
): { keys: Map<number, ListKey> } | AppendedTwice {
  const keys = new Map<number, ListKey>();
  const at = (key: number): ListKey => {
    let state = keys.get(key);
    if (state === undefined) keys.set(key, (state = { key, appends: new Map(), reads: [] }));
    return state;
  };
  // Aborted ones last: an aborted append that was retried under the same element counts as the retry.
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
          return {
            key: step.key,
            element: step.value,
            transactions: [known.transaction, transaction],
          };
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
    const own = appended.get(key);
    if (own === undefined) appended.set(key, [value]);
    else own.push(value);
  }
  /** How many of its appends the transaction has done, per key; what its first read found. */
  const done = new Map<number, number>();
  const found = new Map<number, ListRead>();
  for (const { f, key, value } of steps) {
    if (f !== 'read') {
      done.set(key, (done.get(key) ?? 0) + 1);
      continue;
    }
    const list = value as Int32Array;
    const own = appended.get(key) ?? [];
    const count = done.get(key) ?? 0;
    const ownSeen = endsWith(list, own, count);
    const base = ownSeen ? list.length - count : list.length;
    const before = found.get(key);
    const read = {
      transaction,
      key,
      list,
      base,
      updates: own.length > 0,
      internal: ownSeen && (before === undefined || sameStart(before, list, base)),
      future: own.length > count ? own.slice(count).find((e) => list.includes(e)) : undefined,
    };
    if (before === undefined) found.set(key, read);
    at(key).reads.push(read);
  }
}

const sameStart = (before: ListRead, list: Int32Array, base: number): boolean => {
  if (before.base !== base) return false;
  for (let at = 0; at < base; at += 1) if (before.list[at] !== list[at]) return false;
  return true;
};

/** Whether the list ends with the first `count` elements of `own`. */
const endsWith = (list: Int32Array, own: readonly number[], count: number): boolean => {
  const start = list.length - count;
  if (start < 0) return false;
  for (let at = 0; at < count; at += 1) if (list[start + at] !== own[at]) return false;
  return true;
};
