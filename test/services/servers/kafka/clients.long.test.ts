import { expect, test } from 'vitest';

import { createKafkaWorld, NEGATIVE_TIMEOUT, SECOND_US, type KafkaWorld } from './kafka-world.ts';

async function runToExit({ simulation, hosts, log }: KafkaWorld): Promise<string[]> {
  for (let second = 1; second <= 90 && (second === 1 || !hosts[3]!.isDown); second += 1)
    await simulation.runAsync({ untilUs: second * SECOND_US });
  expect(simulation.failures).toEqual([]);
  return log
    .filter((line) => !NEGATIVE_TIMEOUT.test(line))
    .flatMap((line) => / app (?!exit)(.*)/.exec(line)?.[1] ?? []);
}

test('the admin client of KafkaJS works on a cluster', async () => {
  const world = createKafkaWorld({ brokers: 3 }, { program: 'kafka-admin.cjs' });
  expect(await runToExit(world)).toEqual([
    'factor "INVALID_REPLICATION_FACTOR"',
    'typo "INVALID_CONFIG"',
    'compression "INVALID_CONFIG"',
    'replicas "123 231 312"',
    'brokers 3',
    'large "MESSAGE_TOO_LARGE"',
    'by time "1"',
    'low "2"',
    'settings "LogAppendTime 1"',
    'read "b true"',
    'state "Stable"',
    'groups 1',
    'busy "KafkaJSDeleteGroupsError"',
    'empty "accepted"',
    'topics "__consumer_offsets"',
  ]);
  expect(world.simulation.limits.unsupported.map(({ feature }) => feature)).toEqual([
    expect.stringContaining('compression.type=lz4'),
  ]);
});

test.each(['platformatic'])('%s reads every order through failovers', async (name) => {
  const topics = name === 'kafkajs' ? ['orders'] : [];
  const options = { brokers: 3, partitions: 3, minInSyncReplicas: 2, topics };
  const world = createKafkaWorld(options, { program: `kafka-failover.cjs ${name}` });
  const { simulation, primaries, hosts } = world;
  simulation.control(5 * SECOND_US, 'end', () => {
    primaries.requestFailover({ primary: 0, shard: '' });
  });
  simulation.control(7 * SECOND_US, 'end', () => {
    hosts[1]!.crash('process-kill');
  });
  simulation.start(1, 13 * SECOND_US);
  expect(await runToExit(world)).toContain('read all orders');
  expect(primaries.tenures.filter(({ shard }) => shard === 'orders-0')).toMatchObject([
    { node: 'broker1', endedBy: 'demotion' },
    { node: 'broker2', endedBy: 'crash' },
    { endedBy: null },
  ]);
});
