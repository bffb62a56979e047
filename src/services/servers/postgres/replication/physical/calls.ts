import type { ServerCall } from '../../../steps/serve-steps.ts';

/** A point in the WAL: the first `position` entries of the history that `epoch`'s primary has. */
export interface WalPoint {
  readonly epoch: number;
  readonly position: number;
}

/** A call for the server of one member. A standby first replays the WAL up to `applied`. */
export interface MemberCall {
  readonly call: 'member';
  readonly member: number;
  readonly request: ServerCall | { readonly call: 'replay' } | { readonly call: 'promote' };
  readonly applied: WalPoint;
  /** The JSON that the replaced replication functions and views read. */
  readonly status: string;
}

export interface MemberResult {
  /** The result that a single server gives for the request. */
  readonly result: unknown;
  /** Set if transactions that wrote ended on the primary, which adds one entry to its history. */
  readonly ended: 'commit' | 'abort' | null;
  /**
   * `blocked` if a query on the standby blocks the replay, and `possible` if one has an older
   * snapshot, which could conflict without `hot_standby_feedback`.
   */
  readonly conflict: 'blocked' | 'possible' | null;
}

export type ClusterCall =
  /** `programs` is the directory that contains `initdb` and `postgres`. */
  | {
      readonly call: 'start';
      readonly programs: string;
      readonly schema: string;
      readonly dateMs: number;
    }
  | Extract<ServerCall, { readonly call: 'begin' | 'save' | 'crash' }>
  /** Discards a member's data. Its next call rebuilds it as a standby. */
  | { readonly call: 'discard'; readonly member: number }
  | MemberCall;
