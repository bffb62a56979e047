import { expect, it } from 'vitest';

import { formatProgressDisplay } from '../../src/report/campaign/campaign-progress.ts';
import { emptyTally } from '../../src/search/campaign/tally.ts';

it('the status does not count a goal as reached if no run could reach it', () => {
  const tally = {
    ...emptyTally(),
    runs: 1,
    goals: { '2pc': { 'read-only vote': 1, 'group commit': 0 } },
    goalChances: { '2pc': { 'group commit': { applicableRuns: 0, minRuns: 1 } } },
  };
  const time = { elapsedMs: 1_000, timeMs: null, sinceNewMs: 0 };
  const lines = formatProgressDisplay({
    ...time,
    tally,
    done: 1,
    total: 2,
    workers: 1,
    subjects: [],
  });
  expect(lines.join('\n')).toContain('1 of 2 coverage goals reached');
});
