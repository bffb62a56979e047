import type { CampaignHints, SmallRun } from '../../kit/protocol.ts';
import {
  CLIENT_VARIANTS,
  createLocalReadsRun,
  ELECTION_RUN,
  FAILOVER_RUN,
  RESTART_RUN,
} from '../key-value/index.ts';

export const smallRuns: readonly SmallRun[] = [
  ELECTION_RUN,
  RESTART_RUN,
  FAILOVER_RUN,
  createLocalReadsRun('leaderLocal'),
];

export const smallRunVariants: CampaignHints['variants'] = [
  [{}, { reads: 'log' }],
  [{}, { window: 1 }],
  [{}, { slotsPerMessage: 1 }],
  ...CLIENT_VARIANTS,
];
