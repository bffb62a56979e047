import type { Message } from '../../../sim/index.ts';
import { messageTypes as commitTypes } from '../two-phase/index.ts';
import type { ParticipantState } from './termination.ts';

interface TransactionMessage extends Message {
  readonly gid: string;
  /** The asker's poll, which the answer repeats. The coordinator uses 0. */
  readonly round: number;
}
/**
 * Announces that all voted yes. The transaction can now abort only if every pre-committed server
 * crashes.
 */
export interface PreCommit extends TransactionMessage {
  readonly type: 'PreCommit';
}
interface PreCommitAck extends TransactionMessage {
  readonly type: 'PreCommitAck';
}
/** Tells the sender of PreCommit that the participant is running, but has not pre-committed. */
interface PreCommitRefusal extends TransactionMessage {
  readonly type: 'PreCommitRefusal';
}
/** Termination protocol: requests the receiver's state for the transaction. */
export interface StateQuery extends TransactionMessage {
  readonly type: 'StateQuery';
  /** True if the sender has restarted during the transaction. */
  readonly isRecovered: boolean;
}
export interface StateReply extends TransactionMessage {
  readonly type: 'StateReply';
  readonly standing: ParticipantState;
  readonly isRecovered: boolean;
}

/** Messages that a coordinator can receive, which is all of them except PreCommit. */
export type ToCoordinator = PreCommitAck | PreCommitRefusal | StateQuery | StateReply;
export type ThreePhaseMessage = PreCommit | ToCoordinator;

export const messageTypes: readonly string[] = [
  ...commitTypes,
  'PreCommit',
  'PreCommitAck',
  'StateQuery',
  'StateReply',
  'PreCommitRefusal',
];
