import type { Message } from '../../../sim/index.ts';
import type { Change } from '../common/bank.ts';
import type { Begin, BeginReply as BankReply, Read, ReadReply } from '../common/bank-messages.ts';

export type { Begin, Read } from '../common/bank-messages.ts';
type BeginReply = BankReply<'confirm' | 'cancel'>;

/** First phase: checks and reserves the resources. */
export interface Try extends Message {
  readonly type: 'Try';
  readonly gid: string;
  readonly changes: readonly Change[];
}
export interface TryReply extends Message {
  readonly type: 'TryReply';
  readonly gid: string;
  readonly ok: boolean;
}
/**
 * Second phase. It carries the changes, so the service can handle a branch whose Try never arrived.
 */
export interface SecondPhase extends Message {
  readonly type: 'Confirm' | 'Cancel';
  readonly gid: string;
  readonly changes: readonly Change[];
}
export interface SecondPhaseReply extends Message {
  readonly type: 'ConfirmReply' | 'CancelReply';
  readonly gid: string;
  readonly ok: boolean;
  /** Set if the call was rejected because the branch has no fence row. */
  readonly hasNoRow?: true;
}

export type ToCoordinator = Begin | TryReply | SecondPhaseReply;
export type ToService = Read | Try | SecondPhase;
export type TccMessage = ToCoordinator | ToService | BeginReply | ReadReply;

export const messageTypes: readonly TccMessage['type'][] = [
  'Begin',
  'BeginReply',
  'Read',
  'ReadReply',
  'Try',
  'TryReply',
  'Confirm',
  'ConfirmReply',
  'Cancel',
  'CancelReply',
];
