import { selectFaults } from '../../../sim/index.ts';
import type { CampaignHints, Risk } from '../../kit/protocol.ts';
import { CONFLICTING_TRANSFERS, SUCCESSIVE_TRANSFERS, TRANSFER } from '../common/bank-scripts.ts';
import type { TccConfig } from './config.ts';

export const campaign: CampaignHints = {
  smallRuns: [
    {
      name: 'one transaction',
      topology: { servers: 3, clients: 1 },
      duration: '1s',
      script: TRANSFER,
    },
    {
      name: 'two transactions at one service',
      topology: { servers: 2, clients: 1 },
      duration: '1s',
      script: SUCCESSIVE_TRANSFERS,
    },
    {
      name: 'two conflicting transactions',
      topology: { servers: 3, clients: 2 },
      duration: '1s',
      script: CONFLICTING_TRANSFERS,
    },
  ],
  smallRunVariants: [
    [{}, { fenceRetention: '700ms', messageLifetime: '400ms' }],
    [{}, { statementErrorPercent: 20 }],
    [{}, { attemptTimeout: '150ms', operationTimeout: '400ms' }],
  ],
  variants: [],
  variantsAssume: ['messages arrive in time'],
  suiteVariants: [
    // With the short retention, fence rows are deleted during a run.
    [{}, { fenceRetention: '1800ms', messageLifetime: '1500ms' }],
    [{}, { tryTimeout: '40ms' }],
    [{}, {}, { statementErrorPercent: 10 }],
    [{}, { attemptTimeout: '150ms', operationTimeout: '1s' }],
    [{}, { retry: '30ms', retryMax: '200ms' }],
    [{}, { alertAfter: 1 }],
    [{}, {}, { balance: 10 }],
    [{}, {}, { stock: 5 }],
  ],
  unevenTimers: (config: TccConfig, all, roundTripUs) => {
    const servers = all.slice(0, 1);
    const maxUs = config.fenceRetentionUs - config.messageLifetimeUs - 1;
    return [
      { timer: 'try', servers, usualUs: config.tryTimeoutUs, minUs: 2 * roundTripUs, maxUs },
      // Shorter retries would flood the run during a long outage.
      { timer: 'second', servers, usualUs: config.retryUs, minUs: config.retryUs },
    ];
  },
  expendableDisks: () => [],
  unvaried: { 'disk-loss': 'no log or row has a second copy' },
  focuses: [],
};

/** Clogs and pauses that follow each other can hold a message back for almost this long. */
const MAX_HOLD_US = 10_000_000;
/** TCP gives a segment a lifetime of two minutes (RFC 9293). */
const MAX_RISKY_RETENTION_US = 120_000_000;

export function listRisks({ messageLifetimeUs, fenceRetentionUs }: TccConfig): Risk[] {
  const late: Risk = {
    settings: ['fenceRetention', 'messageLifetime'],
    reason: 'a Try that arrives after its fence row is deleted reserves again (fenceRetention)',
    properties: [
      'no-suspension',
      'one-outcome',
      'idempotence',
      'conservation',
      'balances-explained',
      'every-transaction-ends',
    ],
    assumption: 'messages arrive in time',
    faults:
      messageLifetimeUs < MAX_HOLD_US
        ? selectFaults(['holds-messages', 'hits-servers'], ['pauses', 'hits-servers'])
        : [],
    alsoExposedBy: selectFaults(
      ['reorders-messages', 'hits-servers', 'long'],
      ['duplicates-messages', 'hits-servers', 'long'],
    ),
    timeoutUs: fenceRetentionUs,
  };
  return fenceRetentionUs <= MAX_RISKY_RETENTION_US ? [late] : [];
}
