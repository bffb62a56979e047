// Some small runs exist to reach one rule. Each must still reach it, and fail if it is broken.
import { afterEach, expect, it, vi } from 'vitest';

import { ZookeeperServer } from '../../src/protocols/locks/zookeeper/server/server.ts';
import { ResourceManager } from '../../src/protocols/transactions/two-phase/resource-manager.ts';
import { Snapshots } from '../../src/redis/index.ts';
import { runScenario } from '../../src/scenario/index.ts';
import { listFailures } from '../../src/search/campaign/signature.ts';
import { readSubject } from '../../src/search/index.ts';
import { SmallRuns } from '../../src/search/systematic/small-runs.ts';

afterEach(() => vi.restoreAllMocks());

const { apply } = ResourceManager.prototype;
// Not product wording: the name of a small run.
const SHUTDOWN = ['redlock', 'a lock on a server that shuts down gracefully', "save: '1 1'"];

it.each([
  [
    ...SHUTDOWN,
    'restart-keeps-keys',
    () => vi.spyOn(Snapshots.prototype, 'close').mockImplementation((end) => end()),
  ],
  [
    ...SHUTDOWN,
    'restart-keeps-keys',
    () => vi.spyOn(Snapshots.prototype, 'load').mockReturnValue([]),
  ],
  [
    'zookeeper',
    // Not product wording: the name of a small run.
    'a session that expires while the former leader is cut off',
    '',
    'state-bounded',
    () => vi.spyOn(ZookeeperServer.prototype, 'dropLeftovers').mockImplementation(() => {}),
  ],
  [
    'commit',
    // Not product wording: the name of a small run.
    'a heuristic rollback while the coordinator is down',
    '',
    'state-bounded',
    () => vi.spyOn(ResourceManager.prototype, 'recover').mockReturnValue([]),
  ],
  [
    'commit',
    // Not product wording: the name of a small run.
    'a retry that waits for the locks of its first attempt',
    '',
    'once-per-request',
    () =>
      vi.spyOn(ResourceManager.prototype, 'apply').mockImplementation(function (branch) {
        apply.call(this, { ...branch, request: '' });
      }),
  ],
])('%s: %s (%#)', (protocol, title, config, property, breakRule) => {
  const text = `{ protocol: ${protocol}, tags: [swarm-suite], config: { ${config} }, duration: 4s, workload: default, faults: default }`;
  const runs = new SmallRuns(readSubject(text, 'suite.yaml'), true);
  const number = runs.scripts.findIndex(({ name }) => name === title) + 1;
  const { scenario } = runs.find({ seed: '1', mode: 'systematic', number });
  const listViolated = () =>
    listFailures(runScenario(scenario, { seed: '1' })).map((failure) => failure.property);
  expect(listViolated()).toEqual([]);
  breakRule();
  expect(listViolated()).toContain(property);
});
