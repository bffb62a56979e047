import type { CampaignHints } from '../../kit/protocol.ts';
import { CONFLICTING_TRANSFERS, TRANSFER } from '../../transactions/common/bank-scripts.ts';
import type { MessagingConfig } from './config.ts';
import { CLOSED_ACCOUNT } from './consumer.ts';

/** An outage can outlast the checks, the retries, a claim and a membership. */
const SHORT = {
  immunity: '100ms',
  checkInterval: '300ms',
  checkMax: 2,
  retryTable: ['50ms'],
  claimLease: '300ms',
  pullTimeout: '600ms',
  memberTimeout: '700ms',
};

export const campaign: CampaignHints = {
  smallRuns: [
    {
      name: 'one transfer',
      topology: { servers: 3, clients: 1 },
      config: SHORT,
      duration: '1s',
      script: TRANSFER,
    },
    {
      name: 'a transfer that the consumer rejects',
      topology: { servers: 3, clients: 1 },
      config: SHORT,
      duration: '1s',
      script: [{ ...TRANSFER[0], value: { to: CLOSED_ACCOUNT, amount: 7 } }],
    },
    {
      name: 'two transfers from one account',
      topology: { servers: 3, clients: 2 },
      config: SHORT,
      duration: '1s',
      script: CONFLICTING_TRANSFERS,
    },
  ],
  smallRunVariants: [
    [{}, { instances: 2 }, { mode: 'outbox' }, { mode: 'outbox', relays: 2 }],
    [{}, { replicas: 1 }, { replicas: 1, replication: 'sync' }],
    [{}, { groups: 2 }, { onDead: 'reverse' }],
    [{}, { ordered: true }, { queues: 1, threads: 1 }],
    [{}, { producers: 2 }],
    [{}, { workers: 2 }],
    [{}, { flush: 'async' }],
    [{}, { opBatch: '60ms' }],
    [{}, { receipts: true }],
    [{}, { lateCommit: 'refused' }],
    // This balance covers both transfers from one account.
    [{}, { balance: 200 }],
  ],
  variants: [
    [{ queues: 1 }, { queues: 2 }, { queues: 5 }],
    [{ threads: 1 }, { threads: 4 }],
    [{ opBatch: '0s' }, { opBatch: '60ms' }],
  ],
  focuses: [],
  stallUs: ({ pullTimeoutUs, memberTimeoutUs }: MessagingConfig) => pullTimeoutUs + memberTimeoutUs,
};
