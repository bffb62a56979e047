import { constants } from 'node:fs';

import { PAGE_BYTES, type Inode } from '../../../sim/index.ts';

const TYPES = { file: constants.S_IFREG, folder: constants.S_IFDIR, link: constants.S_IFLNK };
const DEVICE = 1;
const SECTOR_BYTES = 512;
const FOLDER_BYTES = 4096;

/**
 * Returns the `stat` fields in the order that Node.js reads them. Each time is a seconds and
 * nanoseconds pair.
 */
export function getStatFields(inode: Inode): number[] {
  const { kind, mode, links, uid, gid, number, times } = inode;
  const size =
    kind === 'file'
      ? inode.bytes.size
      : kind === 'link'
        ? Buffer.byteLength(inode.target)
        : FOLDER_BYTES;
  const blocks = kind === 'link' ? 0 : (Math.ceil(size / PAGE_BYTES) * PAGE_BYTES) / SECTOR_BYTES;
  return [
    DEVICE,
    TYPES[kind] | mode,
    links,
    uid,
    gid,
    0,
    PAGE_BYTES,
    number,
    size,
    blocks,
    ...[times.accessedUs, times.modifiedUs, times.changedUs, times.bornUs].flatMap(splitTime),
  ];
}

/** Splits a time into whole seconds, rounded down, and the remaining nanoseconds. */
function splitTime(timeUs: number): [number, number] {
  const seconds = Math.floor(timeUs / 1e6);
  return [seconds, Math.round((timeUs - seconds * 1e6) * 1000)];
}

export function toStatArray(
  fields: readonly number[],
  asBigint: boolean,
): ArrayLike<number | bigint> {
  return asBigint ? BigInt64Array.from(fields, BigInt) : Float64Array.from(fields);
}
