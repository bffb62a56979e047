import type { StoredValue } from '../../../../redis/index.ts';
import type { SlotRange } from './hash-slots.ts';

/** The sender's state, which every packet on the cluster bus carries. */
export interface Header {
  readonly currentEpoch: number;
  /** The index of its master, or null if it is one. */
  readonly master: number | null;
  readonly shard: string;
  /** A replica sends the config epoch and the slots of its master. */
  readonly configEpoch: number;
  readonly slots: readonly SlotRange[];
  readonly replicationOffset: number;
  /** The indexes of the nodes that it has flagged `pfail` or `fail`. */
  readonly failing: readonly number[];
}

export interface VoteRequest {
  readonly type: 'ClusterVoteRequest';
  readonly epoch: number;
  readonly configEpoch: number;
  readonly slots: readonly SlotRange[];
  /** In a manual failover, masters vote although the candidate's master has not failed. */
  readonly isManual: boolean;
}

/** Tells a node with an outdated view who owns some slots. */
export interface SlotUpdate {
  readonly type: 'ClusterUpdate';
  readonly owner: number;
  readonly configEpoch: number;
  readonly slots: readonly SlotRange[];
}

/** The keys of one `MIGRATE`. `deadlineMs` holds the remaining time, because clocks differ. */
export interface Restore {
  readonly type: 'ClusterRestore';
  readonly transfer: number;
  readonly entries: readonly (readonly [key: string, StoredValue])[];
  readonly replaces: boolean;
  readonly password: string | null;
  readonly database: number;
}

export interface Restored {
  readonly type: 'ClusterRestored';
  readonly transfer: number;
  /** The error for each key, or null if it was stored. */
  readonly errors: readonly (string | null)[];
}

export interface ReshardStep {
  readonly type: 'ClusterOfferSlot' | 'ClusterPullSlot' | 'ClusterSlotEmpty';
  readonly slot: number;
}

export type BusMessage =
  | { readonly type: 'ClusterPing' | 'ClusterPong' | 'ClusterAnnounce' | 'ClusterPauseRequest' }
  | { readonly type: 'ClusterFail'; readonly node: number }
  | { readonly type: 'ClusterVote'; readonly epoch: number }
  | { readonly type: 'ClusterPaused'; readonly offset: number }
  | {
      readonly type: 'ClusterPublish' | 'ClusterShardPublish';
      readonly channel: string;
      readonly text: string;
    }
  | VoteRequest
  | SlotUpdate
  | Restore
  | Restored
  | ReshardStep;
