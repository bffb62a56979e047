import {
  chownSync,
  closeSync,
  constants,
  copyFileSync,
  ftruncateSync,
  openSync,
  readSync,
  renameSync,
  statSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';

/** The `--wal-segsize` of the embedded server. */
const SEGMENT_BYTES = 2 ** 20;
const SEGMENTS_PER_ID = 2 ** 32 / SEGMENT_BYTES;
const PAGE_BYTES = 8192;
const PAGE_HEADER_BYTES = 24;
const SEGMENT_HEADER_BYTES = 40;

/** The WAL that one primary wrote. All LSNs here are the real server's, as byte offsets. */
export interface Timeline {
  readonly id: number;
  readonly parent: Timeline | null;
  /** The LSN at which it branched from its parent. */
  readonly startLsn: number;
  /** The LSN at which each position of the simulated history ends. */
  readonly ends: number[];
  directory: string;
}

/**
 * Converts an insert LSN, which is where the next record will start, to the end of the last record.
 * They differ if that record filled its page.
 */
export function toRecordEnd(lsn: number): number {
  if (lsn % SEGMENT_BYTES === SEGMENT_HEADER_BYTES) return lsn - SEGMENT_HEADER_BYTES;
  return lsn % PAGE_BYTES === PAGE_HEADER_BYTES ? lsn - PAGE_HEADER_BYTES : lsn;
}

/** Lets a standby switch to a timeline, whose first segment repeats the WAL before the branch. */
export function copyTimelineStart(timeline: Timeline, directory: string): void {
  const name = `${toHex(timeline.id)}.history`;
  const { startLsn } = timeline;
  copyWal(timeline, directory, startLsn - (startLsn % SEGMENT_BYTES), startLsn);
  // The standby may look for the file at any time, and exits if it cannot read it.
  const staged = `${name}.tmp`;
  copyFileSync(join(timeline.directory, name), join(directory, staged));
  inheritOwner(directory, staged);
  renameSync(join(directory, staged), join(directory, name));
}

/** Writes a range of WAL into a standby's `pg_wal`, as its WAL receiver would. */
export function copyWal(
  timeline: Timeline,
  directory: string,
  fromLsn: number,
  toLsn: number,
): void {
  for (let lsn = fromLsn; lsn < toLsn;) {
    const [segment, offset] = [Math.floor(lsn / SEGMENT_BYTES), lsn % SEGMENT_BYTES];
    const name = [timeline.id, Math.floor(segment / SEGMENTS_PER_ID), segment % SEGMENTS_PER_ID]
      .map(toHex)
      .join('');
    const bytes = Buffer.allocUnsafe(Math.min(toLsn - lsn, SEGMENT_BYTES - offset));
    const source = openSync(join(timeline.directory, name), 'r');
    readSync(source, bytes, 0, bytes.length, offset);
    closeSync(source);
    const target = openSync(join(directory, name), constants.O_WRONLY | constants.O_CREAT);
    if (offset === 0) {
      inheritOwner(directory, name);
      ftruncateSync(target, SEGMENT_BYTES);
    }
    writeSync(target, bytes, 0, bytes.length, offset);
    closeSync(target);
    lsn += bytes.length;
  }
}

function inheritOwner(directory: string, name: string): void {
  const { uid, gid } = statSync(directory);
  chownSync(join(directory, name), uid, gid);
}

function toHex(value: number): string {
  return value.toString(16).toUpperCase().padStart(8, '0');
}
