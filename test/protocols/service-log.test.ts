import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { etcd } from '../../src/protocols/locks/etcd/index.ts';
import { LOG_FIELD, type LaneValue } from '../../src/protocols/kit/lane.ts';
import type { ProtocolDefinition } from '../../src/protocols/kit/protocol.ts';
import { zookeeper } from '../../src/protocols/locks/zookeeper/index.ts';
import type { NodeProgram } from '../../src/sim/engine/env.ts';
import { runWithMonitor } from './monitored-run.ts';

/** Returns the first server's log as the report shows it at the end of a bundled scenario. */
function readLog<Config, Monitor>(
  protocol: ProtocolDefinition<Config, Monitor>,
  scenario: string,
): readonly LaneValue[] {
  const programs: NodeProgram[] = [];
  const instrumented: typeof protocol = {
    ...protocol,
    createServer: (context) => {
      const program = protocol.createServer(context);
      programs.push(program);
      return program;
    },
  };
  const file = new URL(`../../scenarios/${scenario}.yaml`, import.meta.url);
  runWithMonitor(instrumented, readFileSync(file, 'utf8'));
  const { length, at } = protocol.createLaneReader!()(programs[0]!, String)!.lists![LOG_FIELD]!;
  return Array.from({ length }, (_, index) => at(index));
}

describe('the log of a replicated service describes its entries', () => {
  it('ZooKeeper shows transactions and their paths', () => {
    const log = readLog(zookeeper, 'zookeeper/zk-happy');
    expect(log).toContainEqual(expect.stringMatching(/^\d+ no-op$/));
    expect(log).toContainEqual(expect.stringMatching(/^\d+ createSession$/));
    expect(log).toContainEqual(expect.stringMatching(/^\d+ create \/lock\/.+/));
    expect(log).toContainEqual(expect.stringMatching(/^\d+ delete \/lock\/.+/));
  });

  it('etcd shows lease grants and transactions', () => {
    const log = readLog(etcd, 'etcd/etcd-happy');
    expect(log).toContainEqual(expect.stringMatching(/^\d+ grant$/));
    expect(log).toContainEqual(expect.stringMatching(/^\d+ txn$/));
  });
});
