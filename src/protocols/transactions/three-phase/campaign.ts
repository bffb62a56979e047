import type { CampaignHints } from '../../kit/protocol.ts';
import {
  CONFLICTING_TRANSFERS,
  ORDER,
  TRANSFER,
  TRANSFER_AND_AUDIT,
} from '../common/bank-scripts.ts';

export const campaign: CampaignHints = {
  smallRuns: [
    {
      name: 'a transaction at one resource manager',
      topology: { servers: 2, clients: 1 },
      config: { readOnlyVote: true },
      duration: '1200ms',
      script: TRANSFER,
    },
    {
      name: 'one transaction',
      topology: { servers: 4, clients: 1 },
      config: { readOnlyVote: true, onePhase: true },
      duration: '3s',
      script: ORDER,
    },
    {
      name: 'a transfer and an audit',
      topology: { servers: 3, clients: 2 },
      config: { onePhase: true },
      duration: '2500ms',
      script: TRANSFER_AND_AUDIT,
    },
    {
      name: 'two conflicting transactions',
      topology: { servers: 3, clients: 2 },
      config: { readOnlyVote: true, onePhase: true },
      duration: '2500ms',
      script: CONFLICTING_TRANSFERS,
    },
  ],
  smallRunVariants: [
    [{}, { onePhase: false }],
    [{}, { readOnlyVote: false }],
  ],
  variants: [],
  focuses: [],
};
