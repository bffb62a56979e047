import { adjacency } from './components.ts';

/**
 * For every transaction that read several keys, its first read of each by key. `reads` has those of one key together; keys
 * and transactions keep the order in which they first stand there. One map lives at a time.
 */
export function* readsOfSeveralKeys<
  Read extends { readonly transaction: number; readonly key: number },
>(reads: readonly Read[], transactions: number): Generator<[number, ReadonlyMap<number, Read>]> {
  const readers = new Int32Array(reads.length);
  for (let at = 0; at < reads.length; at += 1) readers[at] = reads[at]!.transaction;
  const { start, edges: places } = adjacency(transactions, readers);
  for (let at = 0; at < reads.length; at += 1) {
    const reader = readers[at]!;
    const from = start[reader]!;
    const to = start[reader + 1]!;
    if (places[from] !== at || to - from < 2) continue;
    const own = new Map<number, Read>();
    for (let next = from; next < to; next += 1) {
      const read = reads[places[next]!]!;
      if (!own.has(read.key)) own.set(read.key, read);
    }
    if (own.size > 1) yield [reader, own];
  }
}
