import type { NodeId } from '../../../sim/index.ts';
import type { Entry } from '../primary/entry.ts';
import type { EpochStart } from '../primary/write-log.ts';

/** Lease renewal (heartbeat) from a chain server to the master. */
export interface Renew {
  readonly type: 'Renew';
  /** The sender's generation, which changes whenever it loses its memory. */
  readonly life: number;
  /** Number of the latest chain in which the sender has caught up with its predecessor. */
  readonly joined: number;
  readonly sentUs: number;
}

/** The master's current chain configuration, from head to tail. */
export interface Chain {
  readonly type: 'Chain';
  readonly number: number;
  readonly members: readonly NodeId[];
  /** These two fields repeat those of the renewal. */
  readonly life: number;
  readonly sentUs: number;
}

/** Writes that travel toward the tail. */
export interface Pass {
  readonly type: 'Pass';
  readonly number: number;
  readonly after: number;
  readonly entries: readonly Entry[];
}

/** Acknowledgement that travels toward the head: the tail has `length` writes. */
export interface Done {
  readonly type: 'Done';
  readonly number: number;
  readonly length: number;
}

/** Catch-up request from a server to its predecessor in a new chain. */
export interface Join {
  readonly type: 'Join';
  readonly number: number;
  readonly length: number;
  readonly starts: readonly EpochStart[];
}

export interface Rest {
  readonly type: 'Rest';
  readonly number: number;
  readonly common: number;
  readonly entries: readonly Entry[];
}

/** CRAQ version query, which asks the tail how many writes it has. */
export interface HowFar {
  readonly type: 'HowFar';
  readonly number: number;
}

export interface SoFar {
  readonly type: 'SoFar';
  /** Number of committed writes, or -1 if the sender is not the tail of that chain. */
  readonly length: number;
}

export type ChainMessage = Renew | Chain | Pass | Done | Join | Rest | HowFar | SoFar;

export const chainMessageTypes: readonly ChainMessage['type'][] = [
  'Renew',
  'Chain',
  'Pass',
  'Done',
  'Join',
  'Rest',
  'HowFar',
  'SoFar',
];
