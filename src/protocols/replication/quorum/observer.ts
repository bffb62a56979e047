import type { NodeId } from '../../../sim/index.ts';
import type { Stored, Version } from './stored.ts';
import type { VersionWaits } from './waits.ts';

/** A mechanism of the leaderless store that a campaign must exercise. */
export type Feature = 'repair' | 'hint' | 'tombstone';

/** Callbacks from the servers to the monitor of leaderless and multi-region replication. */
export interface VersionObserver {
  readonly waits: VersionWaits;
  /** Called when a write is assigned its version. */
  began(stored: Stored): void;
  acknowledged(stored: Stored): void;
  /** Called when a replica has this write or a newer one. */
  has(replica: NodeId, stored: Stored): void;
  /** Reports the version that a region's reads return, which a faulty merge can set back. */
  exposes(replica: NodeId, stored: Stored): void;
  /** Called when a replica promises a ballot. */
  promised(replica: NodeId, key: string, version: Version): void;
  recovered(replica: NodeId, all: readonly Stored[]): void;
  /**
   * Called when a region applies a counter increment. The same increment may be reported several
   * times.
   */
  added(stored: Stored, amount: number): void;
  /** Reports a region's current value of a counter. */
  counts(replica: NodeId, key: string, sum: number): void;
  /** Called when a replica drops the key's tombstone. */
  collected(replica: NodeId, key: string): void;
  used(feature: Feature): void;
}
