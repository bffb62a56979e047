import { parseInteger } from '../integers.ts';
import { error } from '../reply.ts';
import type { StreamEntry, StreamId } from '../value.ts';

export const INVALID_ID = error('ERR Invalid stream ID specified as stream command argument');
export const FIRST: StreamId = [0, 0];
/** Upper bound of all stream IDs. */
export const LAST: StreamId = [18_446_744_073_709_551_616, 18_446_744_073_709_551_616];

export function formatStreamId([ms, seq]: StreamId): string {
  return `${BigInt(ms)}-${BigInt(seq)}`;
}

export function compareIds([msOfA, seqOfA]: StreamId, [msOfB, seqOfB]: StreamId): number {
  return msOfA - msOfB || seqOfA - seqOfB;
}

export function idAfter([ms, seq]: StreamId): StreamId {
  return [ms, seq + 1];
}

/** Parses `<ms>-<seq>`, or `<ms>` with `missingSeq` as the sequence. Returns null if invalid. */
export function parseStreamId(text: string, missingSeq = 0): StreamId | null {
  const [ms, seq, ...more] = text.split('-');
  const parts = [parseIdPart(ms!), seq === undefined ? missingSeq : parseIdPart(seq)];
  return more.length > 0 || parts.includes(null) ? null : (parts as unknown as StreamId);
}

function parseIdPart(text: string): number | null {
  if (!/^\d{1,20}$/.test(text)) return null;
  const value = BigInt(text);
  return value < 1n << 64n ? Number(value) : null;
}

/** Parses a range bound: `-`, `+`, an ID, or `(` followed by an ID for an exclusive bound. */
export function parseIdBound(text: string, end: 'from' | 'to'): StreamId | null {
  if (text === '-') return FIRST;
  if (text === '+') return LAST;
  const isOpen = text.startsWith('(');
  const id = parseStreamId(isOpen ? text.slice(1) : text, end === 'from' ? 0 : LAST[1]);
  if (id === null || !isOpen) return id;
  if (end === 'from') return idAfter(id);
  return id[1] > 0 ? [id[0], id[1] - 1] : [id[0] - 1, LAST[1]];
}

/** Returns the index of the first item whose ID is >= `id`. */
export function lowerBound(items: readonly { readonly id: StreamId }[], id: StreamId): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (compareIds(items[middle]!.id, id) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function between<T extends { readonly id: StreamId }>(
  items: readonly T[],
  from: StreamId,
  to: StreamId,
): readonly T[] {
  return items.slice(lowerBound(items, from), lowerBound(items, idAfter(to)));
}

export function entryReply({ id, words }: StreamEntry): readonly [string, readonly string[]] {
  return [formatStreamId(id), words];
}

export function parseCount(text: string): number | null {
  const count = parseInteger(text);
  return count === null ? null : Math.max(0, Number(count));
}
