export const SLOT_COUNT = 16_384;

export type SlotRange = readonly [first: number, last: number];

/** Returns the CRC16 (XMODEM) of the key, or of its `{hash tag}`, modulo the number of slots. */
export function getKeySlot(key: string): number {
  const open = key.indexOf('{');
  const close = open < 0 ? -1 : key.indexOf('}', open);
  const hashed = close > open + 1 ? key.slice(open + 1, close) : key;
  let crc = 0;
  for (let at = 0; at < hashed.length; at += 1) {
    crc ^= hashed.charCodeAt(at) << 8;
    for (let bit = 0; bit < 8; bit += 1) crc = ((crc << 1) ^ (crc & 0x8000 ? 0x1021 : 0)) & 0xffff;
  }
  return crc % SLOT_COUNT;
}

/** Returns the slots that `redis-cli --cluster create` gives to one of `shards` masters. */
export function getInitialSlots(shard: number, shards: number): SlotRange {
  const getStart = (index: number): number => Math.round((index * SLOT_COUNT) / shards);
  return [getStart(shard), getStart(shard + 1) - 1];
}

export function* listSlots(ranges: readonly SlotRange[]): Generator<number> {
  for (const [first, last] of ranges) for (let slot = first; slot <= last; slot += 1) yield slot;
}

export function removeSlot(ranges: readonly SlotRange[], slot: number): readonly SlotRange[] {
  return ranges
    .flatMap(([first, last]): SlotRange[] => [
      [first, Math.min(last, slot - 1)],
      [Math.max(first, slot + 1), last],
    ])
    .filter(([first, last]) => first <= last);
}

export function countSlots(ranges: readonly SlotRange[]): number {
  return ranges.reduce((count, [first, last]) => count + last - first + 1, 0);
}
