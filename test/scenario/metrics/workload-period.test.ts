import { expect, it } from 'vitest';

import { getMetric } from '../../protocols/monitored-run.ts';
import { runText } from '../../protocols/run-text.ts';

it('the idle time before a workload changes none of its load metrics', () => {
  const [early, late] = [1, 4].map((fromS) =>
    runText(`
protocol: raft
topology: { servers: 1, clients: 4 }
capacity: { service: 10ms }
duration: ${fromS + 1}s
workload: { mix: { write: 1 }, think: [0ms, 1ms], from: ${fromS}s }
`),
  );
  expect(getMetric(late!, 'utilization-max')).toBeGreaterThan(90);
  for (const name of ['utilization-max', 'throughput', 'n1-requests'])
    expect(getMetric(late!, name)).toBe(getMetric(early!, name));
});
