import { describe, expect, it } from 'vitest';
import { bugs } from '../../../../src/protocols/consensus/raft/bugs.ts';
import { recoveryBugs } from '../../../../src/protocols/consensus/raft/bugs/recovery.ts';
import { runCampaign } from './campaign.ts';
import { getMutantOptions } from './mutant-options.ts';
import { sample } from '../../../support/sample.ts';

const SEEDS = 80;

/**
 * Bugs that need a full scenario (a recovery phase, an idle phase or specific faults).
 * `splitbrain mutants` finds them.
 */
const IN_SCENARIOS = new Set([
  ...recoveryBugs.map(({ id }) => id),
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
    sample(bugs.filter(({ id, setup }) => !setup?.byScript && !IN_SCENARIOS.has(id))).map(
      (bug) => [bug.id, bug] as const,
    ),
  )('%s is caught by one of its expected properties', (id, bug) => {
    const options = getMutantOptions(bug);
    const found = new Set<string | null>();
    for (let seed = 0; seed < SEEDS; seed += 1) {
      const verdict = runCampaign(`zoo/${id}/${seed}`, options).found;
      found.add(verdict);
      if (verdict !== null && bug.caughtBy.includes(verdict)) break;
    }
    expect([...found].filter((name) => name !== null && bug.caughtBy.includes(name))).toHaveLength(
      1,
    );
  });
});
