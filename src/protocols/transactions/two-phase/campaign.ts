import type { CampaignHints, CoverageGoal } from '../../kit/protocol.ts';
import type { CommitConfig } from './config.ts';
import type { CommitMonitor } from './monitor.ts';

/** A long wait for locks lets a transaction outlive the restart of one of its participants. */
const PATIENT = { lockTimeout: '800ms', voteTimeout: '800ms' };

export const campaign: CampaignHints = {
  variants: [],
  suiteVariants: [
    [{}, { presume: 'commit' }, { presume: 'nothing' }],
    [{}, {}, { readOnlyVote: false }],
    [{}, {}, { onePhase: false }, { lastResource: true }],
    [{}, {}, { termination: 'cooperative' }, { termination: 'wait' }],
    [{}, {}, { coordinators: 2 }],
    [{}, {}, { groupCommit: '5ms' }],
    [{}, {}, PATIENT, PATIENT, { voteTimeout: '25ms' }],
    [{}, { attemptTimeout: '150ms', operationTimeout: '1s' }],
    [{}, { recoveryPeriod: '300ms', orphanSafety: '400ms' }],
    [{}, {}, { txTimeout: '250ms' }],
    [{}, { decisionRetry: '30ms', decisionRetryMax: '200ms' }],
    [{}, { inquiryTimeout: '50ms' }],
    [{}, {}, {}, { balance: 30 }],
    [{}, {}, {}, { stock: 10 }],
  ],
  answersWithinUs: ({ voteTimeoutUs }: CommitConfig) => voteTimeoutUs,
  expendableDisks: () => [],
  unvaried: {
    heuristic: 'a heuristic decision gives up the atomicity that the suite checks',
    heuristicTimeout: 'it applies only to heuristic decisions',
    'disk-loss': 'no log or row has a second copy',
  },
  focuses: [
    {
      name: 'copies x restart',
      config: PATIENT,
      kinds: ['late-copy', 'kill-one', 'power-loss-one'],
      isContended: true,
    },
    {
      name: 'late requests x coordinator',
      config: {},
      kinds: ['late-clients', 'late-copy-clients', 'late', 'kill-leader', 'drop', 'one-way'],
    },
  ],
};

export const goals: readonly CoverageGoal<CommitMonitor>[] = [
  { name: 'transaction in doubt', isReached: (monitor) => monitor.hasMissedDecision() },
];
