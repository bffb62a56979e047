import type { NodeId } from '../../../sim/index.ts';
import type { Stored, Version } from './stored.ts';

export interface Store {
  readonly type: 'Store';
  readonly stored: Stored;
  /**
   * The unreachable server for which the receiver keeps a hint (Dynamo §4.6), or null for a normal
   * write.
   */
  readonly keepFor: NodeId | null;
}

export interface HasStored {
  readonly type: 'HasStored';
  /** False if the replica has promised a higher ballot. */
  readonly isTaken: boolean;
}

/** Phase 1a of Paxos for one key. `version` is the ballot. */
interface Prepare {
  readonly type: 'Prepare';
  readonly key: string;
  readonly version: Version;
}

export interface Promised {
  readonly type: 'Promised';
  /**
   * False if the replica had already promised `version`, which is at least as high as the requested
   * ballot.
   */
  readonly isPromised: boolean;
  readonly version: Version;
  readonly stored: Stored | null;
}

interface Fetch {
  readonly type: 'Fetch';
  readonly key: string;
}

export interface Fetched {
  readonly type: 'Fetched';
  /** False while the replica waits for the fsync of `stored`. */
  readonly isStable: boolean;
  /** The highest timestamp of a tombstone that the replica has dropped, if there is one. */
  readonly droppedUs?: number;
  readonly stored: Stored | null;
}

/**
 * Anti-entropy request with the sender's version of each key (Dynamo §4.7). Real systems send
 * Merkle tree hashes.
 */
interface Compare {
  readonly type: 'Compare';
  readonly versions: readonly (readonly [key: string, version: Version])[];
}

export interface Differences {
  readonly type: 'Differences';
  readonly newer: readonly Stored[];
  readonly missing: readonly string[];
}

export type QuorumMessage =
  | Store
  | HasStored
  | Prepare
  | Promised
  | Fetch
  | Fetched
  | Compare
  | Differences;

export const quorumMessageTypes: readonly QuorumMessage['type'][] = [
  'Store',
  'HasStored',
  'Prepare',
  'Promised',
  'Fetch',
  'Fetched',
  'Compare',
  'Differences',
];
