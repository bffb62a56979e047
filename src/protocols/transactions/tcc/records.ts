import type { NodeId } from '../../../sim/index.ts';
import type { Change } from '../common/bank.ts';
import type { Watermark } from '../common/watermarks.ts';

export type TccOutcome = 'confirm' | 'cancel';

export type CoordinatorRecord =
  | {
      /** Lists all branches. It is written before the first Try is sent. */
      readonly kind: 'registered';
      readonly gid: string;
      readonly request: string;
      /** The client's watermark, so that a replay does not bring back its earlier requests. */
      readonly finished?: Watermark | undefined;
      readonly work: readonly (readonly [NodeId, readonly Change[]])[];
    }
  | { readonly kind: TccOutcome; readonly gid: string }
  | { readonly kind: 'done'; readonly gid: string };

/**
 * A service's local transaction, which contains the fence row and its business effect in one
 * record.
 */
export interface ServiceRecord {
  readonly kind: FenceState;
  readonly gid: string;
  readonly changes: readonly Change[];
}

/**
 * State of a row in the fence table. `suspended` means that the branch was cancelled before its
 * Try.
 */
export type FenceState = 'tried' | 'confirmed' | 'cancelled' | 'suspended';
