// Runs of the standard suites in which correct code once failed, or got no verdict.
import { expect, it } from 'vitest';

import { DEFAULT_PLAN, SeedRunner } from '../../../src/search/campaign/seed-runner.ts';
import { findUndecided } from '../../../src/search/campaign/tally.ts';
import { drawRandomSuiteRun, readSuite } from '../../support/suite-runs.ts';

it.each([
  ['causal', '13035642', 'deletes make many reads of a long history ambiguous'],
  ['raft', '80011241', 'votes stay split for 20 election timeouts'],
  ['2pc', '71004479', '16 transfers are concurrent'],
  ['2pc', '72005049', 'work that was rolled back runs again after a restart'],
  ['leaderless', '71003934', 'most reads are slower than their timeout'],
  ['leaderless', '77005031', 'a usual read is slower than its timeout without any fault'],
  ['sequential', '72000675', 'each read gives the session a write that was lost'],
  ['sequential', '78004074', 'a deposed primary with a frozen clock acknowledges a write alone'],
  ['redlock', '71007104', 'five clients need two servers that are often full'],
  ['redlock', '72006409', 'two clients need two servers that are often full'],
  ['redlock', '1.s18-952', 'a clock step keeps the only token counter full'],
  ['zookeeper', '70001340.d5-1183-59', 'an expected violation prevents another'],
  ['zookeeper', '79000541', 'a follower with an extended election timer serves without its leader'],
])('%s passes seed %s, in which %s', (suite, seed) => {
  const subject = readSuite(suite);
  const drawn = /^\d+$/.test(seed) ? drawRandomSuiteRun(subject, Number(seed)) : subject;
  const { failures, result } = new SeedRunner(drawn, DEFAULT_PLAN).run(seed);
  expect(failures.filter(({ violated }) => violated)).toEqual([]);
  expect(findUndecided(result.properties)).toBeUndefined();
});
