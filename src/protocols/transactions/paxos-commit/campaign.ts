import type { CampaignHints } from '../../kit/protocol.ts';
import { CONFLICTING_TRANSFERS, TRANSFER, TRANSFER_AND_AUDIT } from '../common/bank-scripts.ts';

export const campaign: CampaignHints = {
  smallRuns: [
    {
      name: 'a transaction at one resource manager',
      topology: { servers: 4, clients: 1 },
      config: { readOnlyVote: true },
      duration: '1200ms',
      script: TRANSFER,
    },
    {
      name: 'one transaction',
      topology: { servers: 5, clients: 1 },
      config: { readOnlyVote: true, onePhase: true },
      duration: '1200ms',
      script: TRANSFER,
    },
    {
      name: 'two conflicting transactions with one acceptor',
      topology: { servers: 3, clients: 2 },
      config: { faults: 0, readOnlyVote: true, onePhase: true },
      duration: '1200ms',
      script: CONFLICTING_TRANSFERS,
    },
    {
      name: 'a transfer and an audit',
      topology: { servers: 5, clients: 2 },
      config: { onePhase: true },
      duration: '1200ms',
      script: TRANSFER_AND_AUDIT,
    },
    {
      name: 'a transaction with five acceptors',
      topology: { servers: 7, clients: 1 },
      config: { faults: 2, readOnlyVote: true, onePhase: true },
      duration: '1200ms',
      script: TRANSFER,
    },
  ],
  smallRunVariants: [
    [{}, { onePhase: false }],
    [{}, { readOnlyVote: false }],
  ],
  variants: [],
  focuses: [],
};
