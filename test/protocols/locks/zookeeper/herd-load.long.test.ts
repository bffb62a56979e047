import { expect, it } from 'vitest';

import { OK } from '../../../../src/history/history.ts';
import { runScenario } from '../../../../src/scenario/run/run.ts';
import { bundled } from '../../../bundled/bundled.ts';

/** When the last contender had had the lock, after they all began at 2 s. */
function queueTookUs(name: string): number {
  const scenario = { ...bundled(`zookeeper/${name}`), livenessUs: null };
  const { history } = runScenario(scenario, { seed: '1', invariants: false });
  const { status, completeTimeUs } = history.columns;
  const ends = completeTimeUs.filter((_, index) => status[index] === OK);
  expect(ends).toHaveLength(scenario.clients.length);
  return Math.max(...ends) - 2_000_000;
}

it('a herd keeps the servers busy, and everybody waits longer for the lock', () => {
  const quiet = queueTookUs('zk-herd-throughput-150');
  const herd = queueTookUs('zk-herd-throughput-150-all');
  expect(herd / quiet).toBeGreaterThan(1.6);
});
