import { PLAIN_KILL, PLAIN_POWER_LOSS, selectFaults } from '../../../sim/index.ts';
import type { CampaignHints } from '../../kit/protocol.ts';
import type { CommitConfig } from './config.ts';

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
