import type { Lock } from './messages.ts';

/**
 * A store's log record, for Percolator's lock and write columns. The data column is stored in the
 * lock.
 */
export type StoreRecord =
  | { readonly kind: 'lock'; readonly row: string; readonly startTs: number; readonly lock: Lock }
  | {
      readonly kind: 'write';
      readonly row: string;
      readonly startTs: number;
      readonly commitTs: number;
    }
  /** `expired` is true if the transaction was rolled back because its lock had expired. */
  | {
      readonly kind: 'rollback';
      readonly row: string;
      readonly startTs: number;
      readonly expired: boolean;
    };

/** Reserves the timestamps up to `ts`. */
export interface OracleRecord {
  readonly kind: 'upTo';
  readonly ts: number;
}
