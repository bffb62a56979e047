import type { CampaignHints } from '../../kit/protocol.ts';
import { CONFLICTING_TRANSFERS, TRANSFER } from '../../transactions/common/bank-scripts.ts';

/** An outage can outlast this schedule, and there are few polls. */
const SHORT = {
  schedule: ['0s', '100ms'],
  callTimeout: '100ms',
  claimLease: '200ms',
  pollEvery: '100ms',
};

export const campaign: CampaignHints = {
  smallRuns: [
    {
      name: 'one transfer',
      topology: { servers: 3, clients: 1 },
      config: SHORT,
      duration: '800ms',
      script: TRANSFER,
    },
    {
      name: 'two versions of a key',
      topology: { servers: 3, clients: 1 },
      config: SHORT,
      duration: '800ms',
      script: [
        { at: '20ms', client: 'c1', do: 'change', key: 'x' },
        { at: '40ms', client: 'c1', do: 'change', key: 'x' },
      ],
    },
    {
      name: 'two conflicting transfers',
      topology: { servers: 3, clients: 2 },
      config: SHORT,
      duration: '800ms',
      script: CONFLICTING_TRANSFERS,
    },
  ],
  smallRunVariants: [
    [{}, { storage: 'memory' }, { storage: 'shared', notifiers: 2 }],
    [{}, { publish: 'afterCommit' }],
    [{}, { reconcileEvery: '300ms' }],
    [{}, { receivers: 2 }],
  ],
  variants: [
    [{}, { schedule: ['0s', '50ms', '100ms'] }],
    [{}, {}, { reconcileEvery: '500ms' }],
    [{}, { jitter: 0.5 }],
  ],
  focuses: [],
};
