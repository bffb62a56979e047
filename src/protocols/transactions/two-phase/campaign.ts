import { PLAIN_KILL, PLAIN_POWER_LOSS, selectFaults } from '../../../sim/index.ts';
import type { CampaignHints, Risk } from '../../kit/protocol.ts';
import {
  CONFLICTING_TRANSFERS,
  SUCCESSIVE_TRANSFERS,
  TRANSFER,
  TRANSFER_AND_AUDIT,
} from '../common/bank-scripts.ts';
import { getLockWaitUs, type CommitConfig } from './config.ts';

/** A long wait for locks lets a transaction outlive the restart of one of its participants. */
const PATIENT = { lockTimeout: '800ms', voteTimeout: '800ms' };
/** A Prepare that is accepted after its rollback must not be presumed committed. */
const POSTGRES_REPLIES = { presume: 'abort', unknownBranch: 'error' };
const MARIADB_REPLIES = { ...POSTGRES_REPLIES, preparedOwner: 'connection' };
const FREQUENT_SCANS = { recoveryPeriod: '300ms', orphanSafety: '400ms' };

export const campaign: CampaignHints = {
  // A run fixes the settings that cannot affect it, so that their pairs go to the other runs.
  smallRuns: [
    {
      name: 'one transaction',
      topology: { servers: 3, clients: 1 },
      config: { readOnlyVote: true, onePhase: true },
      duration: '1200ms',
      script: TRANSFER,
    },
    {
      name: 'two transactions at one resource manager',
      topology: { servers: 2, clients: 1 },
      config: {
        ...FREQUENT_SCANS,
        readOnlyVote: true,
        lastResource: false,
        termination: 'inquire',
      },
      duration: '1200ms',
      script: SUCCESSIVE_TRANSFERS,
    },
    {
      name: 'a transfer and an audit',
      topology: { servers: 3, clients: 2 },
      config: { onePhase: true },
      duration: '1200ms',
      script: TRANSFER_AND_AUDIT,
    },
    {
      name: 'two conflicting transactions',
      topology: { servers: 4, clients: 2 },
      config: { coordinators: 2, readOnlyVote: true, onePhase: true },
      duration: '1200ms',
      script: CONFLICTING_TRANSFERS,
    },
    {
      name: 'a heuristic rollback while the coordinator is down',
      topology: { servers: 3, clients: 1 },
      config: {
        ...FREQUENT_SCANS,
        heuristic: 'rollback',
        heuristicTimeout: '250ms',
        readOnlyVote: true,
      },
      duration: '1500ms',
      script: TRANSFER,
      faults: [
        { when: { mark: 'prepared' }, for: '300ms', kind: 'kill', target: 'n1' },
        // By now, the branch has been reported and forgotten.
        { at: '1300ms', for: '20ms', kind: 'kill', target: 'n2' },
      ],
    },
    {
      name: 'a retry that waits for the locks of its first attempt',
      topology: { servers: 2, clients: 1 },
      config: {
        ...PATIENT,
        attemptTimeout: '150ms',
        onePhase: true,
        readOnlyVote: true,
        lastResource: false,
      },
      duration: '1200ms',
      // The balance covers this amount twice, so an overdraft cannot hide a second commit.
      script: [{ ...TRANSFER[0], value: { to: 'y', amount: 5 } }],
      faults: [
        { at: '0s', for: '50ms', kind: 'messages', types: ['OnePhase'], delay: '300ms' },
        { at: '50ms', for: '20ms', kind: 'kill', target: 'n1' },
      ],
    },
  ],
  smallRunVariants: [
    [{}, { presume: 'commit' }, { presume: 'nothing' }],
    // These share a group, because a branch that neither inquires nor is scanned can wait forever.
    [{}, { termination: 'cooperative' }, { termination: 'wait' }, { recoveryPeriod: '0s' }],
    [
      {},
      { heuristic: 'rollback', heuristicTimeout: '250ms' },
      { heuristic: 'commit', heuristicTimeout: '250ms' },
    ],
    [{}, { onePhase: false }, { lastResource: true }],
    [{}, { readOnlyVote: false }],
    [{}, { groupCommit: '5ms' }],
    [{}, PATIENT],
  ],
  variants: [],
  variantsAssume: ['no-heuristic-damage'],
  suiteVariants: [
    [{}, { presume: 'commit' }, { presume: 'nothing' }],
    [{}, {}, { readOnlyVote: false }],
    [{}, {}, { onePhase: false }, { lastResource: true }],
    [{}, {}, { termination: 'cooperative' }, { termination: 'wait' }],
    [{}, {}, { coordinators: 2 }],
    [{}, {}, { groupCommit: '5ms' }],
    [{}, {}, PATIENT, PATIENT, { voteTimeout: '25ms' }],
    [{}, { attemptTimeout: '150ms', operationTimeout: '1s' }],
    [{}, FREQUENT_SCANS],
    [{}, {}, { txTimeout: '250ms' }],
    [{}, { decisionRetry: '30ms', decisionRetryMax: '200ms' }],
    [{}, { inquiryTimeout: '50ms' }],
    [{}, {}, {}, { balance: 30 }],
    [{}, {}, {}, { stock: 10 }],
    [{}, {}, {}, {}, {}, {}, POSTGRES_REPLIES, MARIADB_REPLIES],
  ],
  answersWithinUs: ({ voteTimeoutUs }: CommitConfig) => voteTimeoutUs,
  unevenTimers: (config: CommitConfig, all, roundTripUs) => {
    const coordinators = all.slice(0, config.coordinators);
    const managers = all.slice(config.coordinators);
    // A transaction must have the time to wait for a lock, and then for the other branches.
    const workUs = getLockWaitUs(config) + 2 * roundTripUs;
    const minUs = 2 * roundTripUs;
    return [
      { timer: 'work', servers: coordinators, usualUs: config.txTimeoutUs, minUs: workUs },
      { timer: 'vote', servers: coordinators, usualUs: config.voteTimeoutUs, minUs },
      { timer: 'retry', servers: coordinators, usualUs: config.decisionRetryUs, minUs },
      { timer: 'idle', servers: managers, usualUs: config.txTimeoutUs, minUs: workUs },
      { timer: 'lock', servers: managers, usualUs: getLockWaitUs(config), minUs },
      { timer: 'doubt', servers: managers, usualUs: config.inquiryTimeoutUs, minUs },
    ];
  },
  expendableDisks: () => [],
  unvaried: {
    system: 'it only presets other keys',
    reads: 'plain reads give up isolation',
    verifyUnknown: 'without the check, the coordinator forgets a branch that is still prepared',
    heuristic: 'a heuristic decision gives up atomicity, so only the small runs vary it',
    heuristicTimeout: 'it applies only to heuristic decisions',
    'disk-loss': 'no log or row has a second copy',
  },
  focuses: [
    {
      name: 'copies x restart',
      config: PATIENT,
      kinds: selectFaults(
        ['duplicates-messages', 'long', 'hits-servers'],
        [...PLAIN_KILL, 'hits-one'],
        [...PLAIN_POWER_LOSS, 'hits-one', 'hits-servers'],
      ),
      isContended: true,
    },
    {
      name: 'late requests x coordinator',
      config: {},
      kinds: selectFaults(
        ['reorders-messages', 'long'],
        ['duplicates-messages', 'long', 'hits-clients'],
        [...PLAIN_KILL, 'hits-leader'],
        ['drops-messages', 'hits-servers'],
        ['cuts-one-way', 'hits-servers'],
      ),
    },
  ],
};

const FORGOTTEN_BRANCH: Risk = {
  settings: ['verifyUnknown'],
  reason: 'the coordinator may forget a branch that is still prepared (verifyUnknown: false)',
  properties: ['forget-safely', 'presumption-true', 'agreement', 'conservation'],
};

export function listRisks(config: CommitConfig): Risk[] {
  const { heuristic, heuristicTimeoutUs, reads } = config;
  const damage: Risk = {
    settings: ['heuristic', 'heuristicTimeout'],
    reason: `a participant that waits for heuristicTimeout decides alone (heuristic: ${heuristic})`,
    properties: [
      'no-heuristic-damage',
      'agreement',
      'conservation',
      'isolation',
      'linearizable',
      'sequential',
    ],
    alsoExposedBy: selectFaults(['restarts', 'hits-leader', 'long']),
    timeoutUs: heuristicTimeoutUs,
    isTraced: true,
  };
  const plain = {
    settings: ['reads'],
    reason: 'a read may see one branch of a transfer without the other (reads: plain)',
  };
  return [
    ...(heuristic === 'none' ? [] : [damage]),
    ...(config.preparedOwner === 'connection' && !config.verifyUnknown ? [FORGOTTEN_BRANCH] : []),
    ...(reads === 'locking'
      ? []
      : [
          { ...plain, properties: ['linearizable', 'sequential'] },
          { ...plain, properties: ['isolation'], isTraced: true, isRare: true },
        ]),
  ];
}
