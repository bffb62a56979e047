import type { MarkTexts } from '../../kit/protocol.ts';
import { raft } from '../../consensus/raft/index.ts';
import { lockMarkTexts } from '../common/index.ts';

export const markTexts: MarkTexts = {
  ...raft.markTexts,
  ...lockMarkTexts,
  downgraded: ['downgrades a lock', 'downgrades lock {key} to a read lock'],
  reread: ['reads under a downgraded lock', 'reads {key} = {value} under the downgraded lock'],
  asks: ['requests a revocation', 'asks the holder of lock {key} to release it'],
  askedBack: ['is asked to release a lock', 'is asked to release lock {key}'],
  connected: ['connects', 'connects with session {session}'],
  disconnected: ['loses its connection', 'loses the connection of session {session}'],
  expired: ['gives up an expired session', 'gives up the expired session {session}'],
  suspended: ['considers its session suspended'],
  reconnected: ['reconnects'],
  sessionLost: ['considers its session lost'],
};
