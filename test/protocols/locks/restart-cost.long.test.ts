import { expect, it, onTestFinished, vi } from 'vitest';

import { ServiceMachine } from '../../../src/protocols/consensus/raft/index.ts';
import { ResourceNode } from '../../../src/protocols/locks/common/index.ts';
import { runText, violatedOf } from '../run-text.ts';

it.each(['zookeeper', 'etcd'])('a restart of %s replays only the end of its logs', (protocol) => {
  const restore = vi.spyOn(ServiceMachine.prototype, 'restore');
  const recover = vi.spyOn(ResourceNode.prototype, 'recover');
  onTestFinished(() => vi.restoreAllMocks());
  const run = runText(`protocol: ${protocol}
topology: { servers: 2, clients: 1 }
config: { weakEnsemble: true, hold: [1ms, 1ms] }
network: { latency: 100us }
disk: { sync: 100us }
duration: 4s
workload: { mix: { increment: 1 }, keys: 1, think: [1ms, 1ms] }
faults: [{ at: 3900ms, kind: kill, target: [n1, n2], for: 10ms }]`);
  expect(violatedOf(run)).toEqual([]);
  expect(run.operations.get('increment')!.ok).toBeGreaterThan(600);
  expect(restore).toHaveBeenCalled();
  expect(recover).toHaveBeenCalled();
  expect(recover.mock.calls.length).toBeLessThan(60);
});
