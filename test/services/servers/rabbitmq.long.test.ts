import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { CallLog } from '../../../src/sim/calls/call-log.ts';
import { findCalls, findMeanings } from '../../sim/calls/call-lines.ts';
import { matchMessage } from '../../message.ts';
import { serviceWorld, type ServiceWorld } from '../runtime/service-world.ts';
import { loadServer } from './load-server.ts';

const rabbitmq = await loadServer('rabbitmq');

const project = join(import.meta.dirname, '../../packages');
const SECOND_US = 1_000_000;

function worldWith(programs: readonly string[], ...argv: readonly string[]): ServiceWorld {
  return serviceWorld({
    project,
    guard: false,
    servers: { rabbitmq: rabbitmq() },
    services: Object.fromEntries(
      programs.map((program, at) => [
        `app${at + 1}`,
        { entry: join(project, 'programs', `rabbitmq-${program}.cjs`), argv },
      ]),
    ),
  });
}

const linesOf = ({ log }: ServiceWorld): string[] =>
  log.map((line) => line.split(' ').slice(2).join(' '));

test('common amqplib operations work', async () => {
  const world = worldWith(['tour']);
  const { calls } = CallLog.of(world.simulation);
  await world.simulation.runAsync({ untilUs: 10 * SECOND_US });
  expect(linesOf(world)).toEqual([
    'named true',
    'got direct a.b é {"n":1.5,"s":"é"}',
    'got topic a.b é {"n":1.5,"s":"é"}',
    'got fanout a.b é {"n":1.5,"s":"é"}',
    'returned NO_ROUTE a.b.c',
    'got topic a.b.c é {"n":1.5,"s":"é"}',
    'got fanout a.b.c é {"n":1.5,"s":"é"}',
    'returned NO_ROUTE b',
    'returned NO_ROUTE b',
    'got fanout b é {"n":1.5,"s":"é"}',
    'two at a time 2',
    'then 1 true 3 false',
    'dead 2 1 rejected 0',
    'early false',
    'late late',
    expect.stringContaining("NOT_FOUND - no queue 'none' in vhost '/'"),
    expect.stringContaining("inequivalent arg 'durable' for queue 'jobs' in vhost '/'"),
    matchMessage('RabbitMQ', 'x-dead-letter-strategy'),
    'Channel ended, no reply will be forthcoming',
  ]);
  expect(findMeanings(calls, 'basic.publish jobs', 'basic.consume jobs', 'basic.qos')).toEqual([
    'write: insert jobs',
    'read (subscribe basic.consume): read jobs',
    'setup',
  ]);
  expect(
    findCalls(
      calls,
      'basic.publish jobs',
      'basic.deliver jobs',
      'basic.nack',
      'queue.declare none',
    ),
  ).toEqual([
    'basic.publish jobs 1 => basic.ack',
    '< basic.deliver jobs #7 1',
    'basic.nack #7 requeue',
    expect.stringContaining('=> !channel.close 404'),
  ]);
});

/** Output against RabbitMQ 3.10.8, from `AMQP=amqp://127.0.0.1 node rabbitmq-edges.cjs`. */
const expected = readFileSync(
  join(import.meta.dirname, '../../golden/rabbitmq-3.10.8.txt'),
  'utf8',
);

test('edge cases behave as on a real RabbitMQ server', async () => {
  const world = worldWith(['edges']);
  await world.simulation.runAsync({ untilUs: 20 * SECOND_US });
  expect(linesOf(world)).toEqual(expected.trimEnd().split('\n'));
});

test('queue types, arguments and routing options behave as on a real RabbitMQ server', async () => {
  // Output against a new RabbitMQ 3.10.8, from `AMQP=amqp://127.0.0.1 node rabbitmq-queues.cjs`.
  const recorded = join(import.meta.dirname, '../../golden/rabbitmq-3.10.8-queues.txt');
  const world = worldWith(['queues']);
  await world.simulation.runAsync({ untilUs: 30 * SECOND_US });
  expect(linesOf(world)).toEqual(readFileSync(recorded, 'utf8').trimEnd().split('\n'));
});

test('confirms, prefetch limits and closing behave as on a real RabbitMQ server', async () => {
  // Output against RabbitMQ 3.10.8, from `AMQP=amqp://127.0.0.1 node rabbitmq-channels.cjs`.
  const recorded = join(import.meta.dirname, '../../golden/rabbitmq-3.10.8-channels.txt');
  const world = worldWith(['channels']);
  await world.simulation.runAsync({ untilUs: 30 * SECOND_US });
  expect(linesOf(world)).toEqual(readFileSync(recorded, 'utf8').trimEnd().split('\n'));
});

test('two queues can get the messages of two publishers in different orders', async () => {
  const world = worldWith(['fanout'], 'order');
  await world.simulation.runAsync({ untilUs: SECOND_US });
  const lines = linesOf(world);
  expect(lines.map(({ length }) => length)).toEqual([20, 20]);
  expect(lines[0]).not.toBe(lines[1]);
});

test('a crash can leave an unconfirmed message in only one of its queues', async () => {
  const outcomes = new Set<string>();
  for (let killUs = 1_004_500; killUs < 1_023_000; killUs += 3_000) {
    const world = worldWith(['fanout'], 'crash');
    world.simulation.control(killUs, 'kill', () => {
      world.hosts[0]!.crash('process-kill');
    });
    world.simulation.start(0, 1_500_000);
    await world.simulation.runAsync({ untilUs: 3 * SECOND_US });
    outcomes.add(linesOf(world).join(' ').replace('1 0', '0 1'));
  }
  outcomes.delete('1 1');
  expect([...outcomes]).toEqual(['0 0', '0 1', 'confirmed 1 1']);
});

test('frames are limited to the negotiated size, which has a minimum', async () => {
  const world = worldWith(['frames']);
  await world.simulation.runAsync({ untilUs: SECOND_US });
  expect(linesOf(world)).toEqual([
    'read ECONNRESET',
    expect.stringContaining('{frame_too_large,9025,8184}'),
  ]);
});

test('a delivery that is held past the consumer timeout closes the channel', async () => {
  const world = worldWith(['timeout']);
  const { calls } = CallLog.of(world.simulation);
  await world.simulation.runAsync({ untilUs: 130 * SECOND_US });
  expect(linesOf(world)).toEqual([expect.stringContaining('70000 ms'), 'redelivered true']);
  expect(calls.find(({ intake }) => intake !== null)?.intake?.cancelledBy).toBeDefined();
});

test('every confirmed job is processed despite kills and power loss', async () => {
  const hashes = new Set<string>();
  for (let run = 0; run < 2; run += 1) {
    const world = worldWith(['publisher', 'worker', 'worker']);
    const { simulation, hosts, disks } = world;
    simulation.control(2 * SECOND_US, 'end', () => {
      hosts[0]!.crash('process-kill');
    });
    simulation.start(0, 3 * SECOND_US);
    simulation.control(5 * SECOND_US, 'end', () => {
      disks.powerLoss(0);
    });
    simulation.start(0, 6 * SECOND_US);
    simulation.control(8 * SECOND_US, 'end', () => {
      hosts[2]!.crash('process-kill');
    });
    await simulation.runAsync({ untilUs: 20 * SECOND_US });
    const lines = linesOf(world);
    const jobsIn = (pattern: RegExp): Set<string> =>
      new Set(lines.filter((line) => pattern.test(line)).map((line) => line.split(' ').at(-1)!));
    expect(jobsIn(/^confirmed/).size).toBe(100);
    expect(jobsIn(/^done/)).toEqual(jobsIn(/^confirmed/));
    expect(jobsIn(/^done again/).size).toBeGreaterThan(0);
    hashes.add(simulation.trace.hash());
  }
  expect(hashes.size).toBe(1);
});
