import type { CampaignHints } from '../../kit/protocol.ts';
import { CONFLICTING_TRANSFERS, ORDER, TRANSFER } from '../common/bank-scripts.ts';

export const campaign: CampaignHints = {
  smallRuns: [
    {
      name: 'one transaction',
      topology: { servers: 3, clients: 1 },
      duration: '1s',
      script: TRANSFER,
    },
    {
      name: 'an order that is compensated',
      topology: { servers: 4, clients: 1 },
      config: { stock: 0 },
      duration: '1s',
      script: ORDER,
    },
    {
      name: 'two conflicting transactions',
      topology: { servers: 3, clients: 2 },
      duration: '1s',
      script: CONFLICTING_TRANSFERS,
    },
  ],
  smallRunVariants: [
    [{}, { undo: 'image' }, { undo: 'image', fee: 1 }, { undo: 'image', globalLocks: false }],
    [{}, { timeout: '300ms' }],
    // This balance covers both of the conflicting transfers.
    [{}, { balance: 200 }],
  ],
  variants: [],
  focuses: [],
};
