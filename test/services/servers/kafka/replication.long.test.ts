import { expect, test } from 'vitest';

import { ERROR } from '../../../../src/services/servers/kafka/errors.ts';
import type { KafkaServerOptions } from '../../../../src/services/servers/kafka/index.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { DirectClient } from './direct-client.ts';
import { createKafkaWorld, SECOND_US, type KafkaWorld } from './kafka-world.ts';
import { listSeeds } from '../../../support/seeds.ts';

const SEEDS = listSeeds(1).map(String);
const NODES = [0, 1, 2];

function start(options: KafkaServerOptions = {}, configs?: Record<string, string>) {
  const world = createKafkaWorld({ brokers: 3, ...options });
  return { world, client: new DirectClient(world, configs) };
}

/** Cuts a broker off from the others, and returns a function that reconnects it. */
function isolate({ network }: KafkaWorld, node: number, isOneWay = false): () => void {
  const effect = { count: 0 };
  const links = NODES.filter((other) => other !== node).flatMap((other) =>
    isOneWay
      ? [[other, node]]
      : [
          [other, node],
          [node, other],
        ],
  ) as [number, number][];
  for (const link of links) network.cut(...link, effect);
  return () => {
    for (const link of links) network.uncut(...link, effect);
  };
}

function restart({ simulation, hosts }: KafkaWorld, node: number): void {
  if (hosts[node]!.isDown) simulation.start(node, simulation.nowUs);
}

test('a replaced leader acknowledges acks=1, and loses those records when it rejoins', () => {
  const { world, client } = start();
  client.produce(0, ['safe']);
  const heal = isolate(world, 0);
  expect(client.produce(0, ['lost'], { acks: 1 })).toMatchObject({ errorCode: 0, baseOffset: 1 });
  expect(client.produce(0, ['unknown'])?.errorCode).toBe(ERROR.requestTimedOut);
  expect(client.fetch(0, 0).values).toEqual(['safe']);
  client.wait(8 * SECOND_US);
  expect(world.primaries.find('broker', 'orders-0')).toBe(1);
  expect(client.produce(1, ['new'])).toMatchObject({ errorCode: 0, baseOffset: 1 });
  heal();
  client.wait(3 * SECOND_US);
  expect(client.produce(0, ['late'])?.errorCode).toBe(ERROR.notLeaderOrFollower);
  expect(client.fetch(0, 0).values).toEqual(['safe', 'new']);
  expect(client.fetch(0, 0, 1e6, 10).errorCode).toBe(ERROR.notLeaderOrFollower);
  expect(client.getState(0)).toMatchObject({ leader: 2, leaderEpoch: 1, isr: [2, 3, 1] });
  expect(world.primaries.losses).toMatchObject([{ count: 1, example: 'orders-0 offset 1: lost' }]);
});

test('the high watermark waits for a caught-up replica that has not rejoined yet', () => {
  const { world, client } = start();
  client.produce(0, ['a']);
  const [partition] = client.getBroker(0).replicas.partitions;
  isolate(world, 2);
  client.wait(SECOND_US / 10);
  world.simulation.control(world.simulation.nowUs, 'shrink', () => {
    world.hosts[0]!.act(() => {
      partition!.update({ ...partition!.state, isr: [1, 2] });
    });
  });
  expect(client.produce(0, ['b'])?.errorCode).toBe(ERROR.requestTimedOut);
});

test('acks=all needs min.insync.replicas, and the high watermark waits for them', () => {
  const { world, client } = start({ minInSyncReplicas: 3 });
  world.hosts[2]!.crash('process-kill');
  client.wait(8 * SECOND_US);
  expect(client.produce(0, ['a'])?.errorCode).toBe(ERROR.notEnoughReplicas);
  expect(client.produce(0, ['b'], { acks: 1 })?.errorCode).toBe(ERROR.none);
  expect(client.fetch(0, 0).values).toEqual([]);
  restart(world, 2);
  client.wait(3 * SECOND_US);
  expect(client.fetch(0, 0).values).toEqual(['b']);
});

test.each([
  [false, -1],
  [true, 2],
])('with unclean elections %s, the last in-sync replica is followed by %i', (isUnclean, leader) => {
  const { world, client } = start({ replicationFactor: 2, uncleanLeaderElection: isUnclean });
  const heal = isolate(world, 1);
  client.wait(8 * SECOND_US);
  expect(client.produce(0, ['a'])?.errorCode).toBe(ERROR.none);
  client.produce(0, ['b']);
  world.hosts[0]!.crash('process-kill');
  heal();
  client.wait(8 * SECOND_US);
  expect(client.getState(2).leader).toBe(leader);
  restart(world, 0);
  client.wait(3 * SECOND_US);
  expect(client.fetch(0, 0).values).toEqual(isUnclean ? [] : ['a', 'b']);
});

test('a controlled shutdown and a planned failover move the leader at once', () => {
  const { world, client } = start();
  client.produce(0, ['a'], { sequence: 0 });
  world.hosts[0]!.askToStop();
  client.wait(SECOND_US / 2);
  expect(world.hosts[0]!.isDown).toBe(true);
  expect(client.produce(1, ['a'], { sequence: 0 })).toMatchObject({ errorCode: 0, baseOffset: 0 });
  expect(client.produce(1, ['c'], { sequence: 2 })?.errorCode).toBe(ERROR.outOfOrderSequence);
  world.primaries.requestFailover({ primary: 1, shard: 'orders-0' });
  client.wait(SECOND_US / 10);
  expect(client.getState(1)).toMatchObject({ leader: 3, leaderEpoch: 2 });
  restart(world, 0);
  client.wait(610 * SECOND_US);
  expect(client.getState(1).leader).toBe(1);
});

test('a broker with a new disk copies the logs again', () => {
  const { world, client } = start();
  client.produce(0, ['a']);
  world.disks.loseDisk(0);
  restart(world, 0);
  client.wait(10 * SECOND_US);
  expect(client.getState(0).isr).toHaveLength(3);
  expect(client.fetch(0, 0).values).toEqual(['a']);
});

test('retention deletes old segments', () => {
  const { client } = start({ brokers: 1 }, { 'retention.bytes': '100', 'segment.bytes': '100' });
  for (const value of 'abcd') client.produce(0, [value], { timestamp: 4e12 });
  client.wait(301 * SECOND_US);
  expect(client.fetch(0, 1).errorCode).toBe(ERROR.offsetOutOfRange);
  expect(client.fetch(0, 2).values).toEqual(['c', 'd']);
});

test('a group and its offsets move with the coordinator', () => {
  const { world, client } = start();
  const groupId = 'shop';
  const locate = (node: number) =>
    client.call(node, 'FindCoordinator', { key: groupId, keyType: 0, coordinatorKeys: [] })!;
  expect(locate(0).errorCode).toBe(ERROR.coordinatorNotAvailable);
  client.wait(SECOND_US);
  const first = locate(0).nodeId! - 1;
  const protocols = [{ name: 'range', metadata: '' }];
  const timeouts = { sessionTimeoutMs: 30_000, rebalanceTimeoutMs: 30_000 };
  const join = (node: number) =>
    client.call(node, 'JoinGroup', {
      ...{ groupId, memberId: '', groupInstanceId: 'one', protocolType: 'consumer' },
      ...{ protocols, ...timeouts },
    })!;
  const { memberId, generationId } = join(first);
  const member = { groupId, memberId, generationId, groupInstanceId: 'one' };
  client.call(first, 'SyncGroup', { ...member, assignments: [{ memberId, assignment: 'x' }] });
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, committedOffset: 5 }] }];
  client.call(first, 'OffsetCommit', { ...member, generationIdOrMemberEpoch: 1, topics });
  const other = (first + 1) % 3;
  expect(client.call(other, 'Heartbeat', member)?.errorCode).toBe(ERROR.notCoordinator);

  world.hosts[first]!.askToStop();
  const errors = new Set<number | undefined>();
  const fetchOffsets = () => client.call(other, 'OffsetFetch', { groupId, topics: null })!;
  for (let step = 0; step < 50; step += 1) errors.add(fetchOffsets().errorCode);
  expect([...errors]).toEqual([ERROR.notCoordinator, ERROR.coordinatorLoadInProgress, ERROR.none]);
  expect(fetchOffsets().topics).toMatchObject(topics);
  expect(client.call(other, 'Heartbeat', member)?.errorCode).toBe(ERROR.none);
  // A restarted static member keeps the generation, and fences its predecessor.
  expect(join(other)).toMatchObject({ errorCode: ERROR.none, generationId });
  expect(client.call(other, 'Heartbeat', member)?.errorCode).toBe(ERROR.fencedInstanceId);
});

test.each([1])('without faults, %i brokers behave like an array of records', (brokers) => {
  for (const seed of SEEDS) {
    const random = new RandomStream(seed, 'test');
    const { client } = start({ brokers });
    const model: { value: string; timestamp: number }[] = [];
    for (let step = 0; step < 40; step += 1) {
      const values = Array.from({ length: 1 + random.below(3) }, (_, at) => `${step}.${at}`);
      const timestamp = random.below(100);
      const acks = random.below(2) === 0 ? 1 : -1;
      expect(client.produce(0, values, { acks, timestamp })?.baseOffset).toBe(model.length);
      model.push(...values.map((value, at) => ({ value, timestamp: timestamp + at })));
      const offset = random.below(model.length + 2);
      const { errorCode, records } = client.fetch(0, offset, random.below(400));
      expect(errorCode).toBe(offset > model.length ? ERROR.offsetOutOfRange : ERROR.none);
      expect(records.some((record) => record.offset === offset)).toBe(offset < model.length);
      for (const record of records) expect(record.value).toBe(model[record.offset]!.value);
      const time = random.below(110);
      expect(client.findOffset(0, time).offset).toBe(model.findIndex((r) => r.timestamp >= time));
    }
  }
});
