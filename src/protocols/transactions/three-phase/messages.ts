import type { Message } from '../../../sim/engine/env.ts';
import { messageTypes as commitTypes } from '../two-phase/index.ts';
import type { Standing } from './termination.ts';

interface About extends Message {
  readonly gid: string;
}
/**
 * Announces that all voted yes. The transaction can now abort only if every pre-committed server
 * crashes.
 */
interface PreCommit extends About {
  readonly type: 'PreCommit';
}
interface PreCommitAck extends About {
  readonly type: 'PreCommitAck';
}
/** Termination protocol: requests the receiver's state for the transaction. */
interface StateQuery extends About {
  readonly type: 'StateQuery';
}
interface StateReply extends About {
  readonly type: 'StateReply';
  readonly standing: Standing;
}

/** Messages that a coordinator can receive, which is all of them except PreCommit. */
export type ToCoordinator = PreCommitAck | StateQuery | StateReply;
export type ThreePhaseMessage = PreCommit | ToCoordinator;

export const messageTypes: readonly string[] = [
  ...commitTypes,
  'PreCommit',
  'PreCommitAck',
  'StateQuery',
  'StateReply',
];
