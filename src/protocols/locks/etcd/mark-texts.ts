import type { MarkTexts } from '../../kit/protocol.ts';
import { raft } from '../../consensus/raft/index.ts';
import { lockMarkTexts } from '../common/index.ts';

export const markTexts: MarkTexts = {
  ...raft.markTexts,
  ...lockMarkTexts,
  leased: ['obtains a lease', 'obtains lease {lease}'],
  leaseLost: ['considers its lease lost'],
};
