import { expect, it } from 'vitest';

import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { listViolations } from '../../../../src/search/index.ts';

it.each(['etcd', 'zookeeper'])('%s keeps the limit on uncommitted entries', (protocol) => {
  const scenario = compileScenario(
    `
protocol: ${protocol}
topology: { servers: [a, b, c, store], clients: 20 }
duration: 6s
workload: { mix: { increment: 1 }, keys: 1 }
faults:
  - { at: 0s, for: 6s, kind: messages, types: [AppendEntriesReply], drop: 100% }`,
    'limit.yaml',
    PROTOCOLS,
  );
  const config = { ...scenario.config, raft: { ...scenario.config.raft, uncommittedEntries: 4 } };
  expect(listViolations(runScenario({ ...scenario, config }, { seed: '1' }))).toEqual([]);
});
