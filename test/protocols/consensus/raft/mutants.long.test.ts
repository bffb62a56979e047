import { describe, expect, it } from 'vitest';
import { bugs } from '../../../../src/protocols/consensus/raft/bugs.ts';
import { recoveryBugs } from '../../../../src/protocols/consensus/raft/bugs/recovery.ts';
import { speedBugs } from '../../../../src/protocols/consensus/raft/bugs/speed.ts';
import { runCampaign } from './campaign.ts';
import { getMutantOptions } from './mutant-options.ts';
import { findBySeed } from '../../../support/find-seed.ts';

const SEEDS = 80;
/** The seeds that show the rarer bugs. */
const PINNED: Readonly<Record<string, number>> = {
  'double-vote': 5,
  'no-up-to-date-check': 4,
  'commit-index-as-log-position': 5,
  'last-term-forgotten-by-compaction': 23,
  'leader-resumes-after-restart': 3,
  'wiped-server-votes': 5,
  'previous-term-ignored': 9,
  'acknowledges-whole-log': 15,
  'commit-up-to-own-last': 4,
  'no-noop': 10,
  'removed-leader-counts-itself': 6,
  'local-leader-read': 7,
  'read-before-own-term-commit': 3,
  'read-ticket-reused': 10,
  'lease-from-acknowledgement': 50,
  'install-keeps-conflict': 7,
  'log-cut-before-snapshot-durable': 21,
  'membership-not-rolled-back': 3,
  'removed-leader-stays': 6,
  'dedup-in-leader-only': 3,
  'term-behind-log': 5,
};

/**
 * Bugs that need a full scenario (a recovery phase, an idle phase or specific faults).
 * `splitbrain mutants` finds them.
 */
const IN_SCENARIOS = new Set([
  ...[...recoveryBugs, ...speedBugs].map(({ id }) => id),
  'read-cache-without-key',
  'read-cache-kept',
  'history-tells-otherwise',
  'ack-of-earlier-term-counted',
  'ack-of-earlier-session-counted',
  'install-wipes-log',
  'lease-kept-during-transfer',
  'lease-without-stickiness',
  'lease-without-margin',
  'stickiness-blocks-transfer',
  'transfer-never-times-out',
  'stale-timeout-now',
  'stale-vote-counted',
  'length-before-term',
  'voter-without-catch-up',
  'joint-never-left',
]);

/**
 * Bugs that random faults rarely expose are covered by `scripts.test.ts` and
 * `mutant-scripts.test.ts`.
 */
describe('mutation testing: planted bugs under random faults', () => {
  it.each(
    bugs
      .filter(({ id, setup }) => !setup?.byScript && !IN_SCENARIOS.has(id))
      .map((bug) => [bug.id, bug] as const),
  )('%s is caught by one of its expected properties', (id, bug) => {
    const options = getMutantOptions(bug);
    const found = findBySeed({ pinned: PINNED[id], count: SEEDS }, (seed) => {
      const verdict = runCampaign(`zoo/${id}/${seed - 1}`, options).found;
      return bug.caughtBy.find((name) => name === verdict);
    });
    expect(found).toBeDefined();
  });
});
