import { expect, it } from 'vitest';

import { OK } from '../../../../src/history/history.ts';
import { runScenario } from '../../../../src/scenario/run/run.ts';
import { bundled } from '../../../bundled/bundled.ts';

/** Returns the time from the start at 2 s until the last contender has finished. */
function queueTookUs(name: string): number {
  const scenario = { ...bundled(`zookeeper/${name}`), livenessUs: null };
  const { history } = runScenario(scenario, { seed: '1', invariants: false });
  const { status, completeTimeUs } = history.columns;
  const ends = completeTimeUs.filter((_, index) => status[index] === OK);
  expect(ends).toHaveLength(scenario.clients.length);
  return Math.max(...ends) - 2_000_000;
}

it('the herd effect loads the servers and increases the waiting time', () => {
  const quiet = queueTookUs('zk-herd-throughput-150');
  const herd = queueTookUs('zk-herd-throughput-150-all');
  expect(herd / quiet).toBeGreaterThan(1.6);
});
