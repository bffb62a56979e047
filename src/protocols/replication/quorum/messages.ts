import type { NodeId } from '../../../sim/engine/env.ts';
import type { Stored, Version } from './stored.ts';

export interface Store {
  readonly type: 'Store';
  readonly stored: Stored;
  /** The receiver keeps it for a server that does not answer (Dynamo §4.6, hinted handoff); null: it is its own. */
  readonly keepFor: NodeId | null;
}

export interface HasStored {
  readonly type: 'HasStored';
  /** False: it has promised to take nothing so old. */
  readonly isTaken: boolean;
}

/** Phase 1 of Paxos for a key: `version` is the ballot. */
interface Prepare {
  readonly type: 'Prepare';
  readonly key: string;
  readonly version: Version;
}

export interface Promised {
  readonly type: 'Promised';
  /** False: another one was promised this version, which is not older. */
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
  readonly stored: Stored | null;
}

/** Which version of each key the sender has (Dynamo §4.7; real ones send the hashes of a Merkle tree). */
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
  Store | HasStored | Prepare | Promised | Fetch | Fetched | Compare | Differences;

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
