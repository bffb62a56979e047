import type { CampaignHints } from '../../kit/protocol.ts';
import { CONFLICTING_TRANSFERS, TRANSFER, TRANSFER_AND_AUDIT } from '../common/bank-scripts.ts';

export const campaign: CampaignHints = {
  smallRuns: [
    {
      name: 'one transaction',
      topology: { servers: 3, clients: 1 },
      duration: '1600ms',
      script: TRANSFER,
    },
    {
      name: 'a transfer and an audit',
      topology: { servers: 3, clients: 2 },
      duration: '1600ms',
      script: TRANSFER_AND_AUDIT,
    },
    {
      name: 'two conflicting transactions',
      topology: { servers: 3, clients: 2 },
      duration: '1600ms',
      script: CONFLICTING_TRANSFERS,
    },
  ],
  smallRunVariants: [
    [{}, { window: 1 }],
    [{}, { operationTimeout: '500ms' }],
  ],
  variants: [],
  focuses: [],
};
