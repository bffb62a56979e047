/** Totally orders the writes to a key, by timestamp and then by writer. */
export interface Version {
  readonly timeUs: number;
  /** Identifies the server and its incarnation, so that no version is issued twice. */
  readonly writer: number;
}

/**
 * A replica's version of a key. Deletions are stored as tombstones, or a stale replica would
 * resurrect the value.
 */
export interface Stored {
  readonly kind: 'stored';
  readonly key: string;
  readonly value: unknown;
  readonly version: Version;
  readonly isDeleted: boolean;
  /** The wall clock at a deletion, if tombstones expire. A version may be a mere counter. */
  readonly deletedUs?: number;
}

export function isLater(one: Version, other: Version): boolean {
  return one.timeUs > other.timeUs || (one.timeUs === other.timeUs && one.writer > other.writer);
}

/** Implements last-writer-wins. */
export function isNewer(one: Stored, other: Stored | undefined): boolean {
  return other === undefined || isLater(one.version, other.version);
}

export function isSame(one: Stored | null, other: Stored): boolean {
  return one !== null && !isNewer(one, other) && !isNewer(other, one);
}

export function findNewest(all: Iterable<Stored | null>): Stored | undefined {
  let newest: Stored | undefined;
  for (const stored of all) if (stored !== null && isNewer(stored, newest)) newest = stored;
  return newest;
}
