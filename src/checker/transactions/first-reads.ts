import { buildAdjacency } from './components.ts';

/**
 * Yields each transaction that read several keys, with a map of its first read of each key. `reads`
 * must be grouped by key, and its order is preserved. Only one map is alive at a time, to save
 * memory.
 */
export function* iterateMultiKeyReads<
  Read extends { readonly transaction: number; readonly key: number },
>(reads: readonly Read[], transactions: number): Generator<[number, ReadonlyMap<number, Read>]> {
  const readers = new Int32Array(reads.length);
  for (let at = 0; at < reads.length; at += 1) readers[at] = reads[at]!.transaction;
  const { start, edges: readIndices } = buildAdjacency(transactions, readers);
  for (let at = 0; at < reads.length; at += 1) {
    const reader = readers[at]!;
    const from = start[reader]!;
    const to = start[reader + 1]!;
    if (readIndices[from] !== at || to - from < 2) continue;
    const firstReads = new Map<number, Read>();
    for (let next = from; next < to; next += 1) {
      const read = reads[readIndices[next]!]!;
      if (!firstReads.has(read.key)) firstReads.set(read.key, read);
    }
    if (firstReads.size > 1) yield [reader, firstReads];
  }
}
