import type { Message } from '../../../sim/engine/env.ts';
import { messageTypes as commitTypes } from '../two-phase/index.ts';
import type { Standing } from './termination.ts';

interface About extends Message {
  readonly gid: string;
}
/** Everyone has voted yes: nobody may abort any more, unless all who know it are dead. */
interface PreCommit extends About {
  readonly type: 'PreCommit';
}
interface PreCommitAck extends About {
  readonly type: 'PreCommitAck';
}
/** Of who runs the termination protocol: how do you stand? */
interface StateQuery extends About {
  readonly type: 'StateQuery';
}
interface StateReply extends About {
  readonly type: 'StateReply';
  readonly standing: Standing;
}

/** What a coordinator is sent, too: a pre-commit it only sends. */
export type ToCoordinator = PreCommitAck | StateQuery | StateReply;
export type ThreePhaseMessage = PreCommit | ToCoordinator;

export const messageTypes: readonly string[] = [
  ...commitTypes,
  'PreCommit',
  'PreCommitAck',
  'StateQuery',
  'StateReply',
];
