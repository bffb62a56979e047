import { DAMAGED_RECORD, TORN_RECORD, type Disk } from '../engine/env.ts';
import { ProcessExit } from '../engine/ports.ts';

/**
 * Recovers a write-ahead log. `fold` turns the records before the first torn one into a checkpoint,
 * which replaces a file that is not empty, and is durable after the caller's next fsync.
 *
 * Truncating would not be enough. After a failed fsync, the page cache has records that the disk
 * lacks and that no later fsync writes, so new records would follow a hole.
 */
export function recoverLog<Stored, Checkpoint extends Stored = Stored>(
  disk: Disk,
  file: string,
  fold: (records: readonly Stored[]) => Checkpoint,
  read: typeof readUndamaged = readUndamaged,
): Checkpoint {
  const records = read(disk, file);
  const checkpoint = fold(dropTornTail(records) as readonly Stored[]);
  if (records.length > 0) disk.put(file, checkpoint);
  return checkpoint;
}

/**
 * Reads a file for recovery. The process exits if synced data is damaged, because it would otherwise
 * serve a state from before writes that it has acknowledged.
 */
export function readUndamaged(disk: Disk, file: string): readonly unknown[] {
  const records = disk.read(file);
  const index = records.indexOf(DAMAGED_RECORD);
  if (index >= 0)
    throw new ProcessExit(`synced record ${index + 1} of ${file} is damaged: replace this server`);
  return records;
}

/** Returns the records before the first torn one. No fsync has confirmed it or any after it. */
export function dropTornTail(records: readonly unknown[]): readonly unknown[] {
  const torn = records.indexOf(TORN_RECORD);
  return torn < 0 ? records : records.slice(0, torn);
}

/** For planted bugs: reads a file as if all damage came from torn writes. */
export function readDamageAsTorn(disk: Disk, file: string): readonly unknown[] {
  return disk.read(file).map((record) => (record === DAMAGED_RECORD ? TORN_RECORD : record));
}
