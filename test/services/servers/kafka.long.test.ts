import { join } from 'node:path';

import { expect, test } from 'vitest';

import type { KafkaServerOptions } from '../../../src/services/servers/kafka/index.ts';
import { CallLog } from '../../../src/sim/calls/call-log.ts';
import { findCalls, findMeanings } from '../../sim/calls/call-lines.ts';
import { matchMessage } from '../../message.ts';
import { serviceWorld, type ServiceWorld } from '../runtime/service-world.ts';
import { loadServer } from './load-server.ts';
import { NEGATIVE_TIMEOUT } from './kafka/kafka-world.ts';

const kafka = await loadServer('kafka');

const project = join(import.meta.dirname, '../../packages');
const SECOND_US = 1_000_000;

function worldWith(programs: readonly string[], options: KafkaServerOptions = {}): ServiceWorld {
  return serviceWorld({
    project,
    guard: false,
    servers: { kafka: kafka(options) },
    services: Object.fromEntries(
      programs.map((program, at) => [
        `app${at + 1}`,
        { entry: join(project, 'programs', `kafka-${program}.cjs`) },
      ]),
    ),
  });
}

const linesOf = ({ log }: ServiceWorld): string[] =>
  log
    .filter((line) => !NEGATIVE_TIMEOUT.test(line))
    .map((line) => line.split(' ').slice(2).join(' '));

/** Stops a second after `isDone`, or after a minute. */
async function runUntil({ simulation }: ServiceWorld, isDone: () => boolean): Promise<void> {
  let untilUs = 0;
  while (!isDone() && untilUs < 60 * SECOND_US)
    await simulation.runAsync({ untilUs: (untilUs += SECOND_US) });
  await simulation.runAsync({ untilUs: untilUs + SECOND_US });
}

test('common KafkaJS operations work', async () => {
  const world = worldWith(['tour']);
  const { calls } = CallLog.of(world.simulation);
  await runUntil(world, () => linesOf(world).includes('refused Closed connection'));
  expect(linesOf(world)).toEqual([
    'created true',
    'again false',
    'topics new orders',
    'ends 9',
    'read 9 a aé 1 b bé 1 c cé 1',
    'committed 9',
    matchMessage('many', 3, 1),
    'refused Replication-factor is invalid',
    matchMessage('Kafka', 'transactions'),
    'refused Transactional Id authorization failed',
    matchMessage('Kafka', 'DescribeAcls'),
    'refused Closed connection',
  ]);
  expect(world.simulation.limits.unsupported.map(({ feature }) => feature)).toEqual([
    'transactions (Kafka)',
    'DescribeAcls (Kafka)',
  ]);
  expect(findMeanings(calls, 'Produce orders', 'Fetch orders', 'Metadata')).toEqual([
    'write: insert orders',
    'read (request Fetch): read orders',
    'setup',
  ]);
  expect(findCalls(calls, 'produce orders', 'Fetch orders', 'OffsetCommit *')).toEqual([
    expect.stringContaining('aé, bé, cé => orders-0 offset 0'),
    expect.stringContaining('=> orders-0 offset 0: aé,'),
    expect.stringContaining('orders-0 offset 9 => OK'),
  ]);
});

/** Returns the orders in the log lines that start with `prefix`. */
function ordersIn(world: ServiceWorld, prefix: string): ReadonlySet<string> {
  const lines = linesOf(world).filter((line) => line.startsWith(prefix));
  return new Set(lines.map((line) => line.split(' ').at(-1)!));
}

test("with Kafka's default flush policy, a power loss loses acknowledged records", async () => {
  const world = worldWith(['producer', 'consumer']);
  const { simulation, hosts, disks } = world;
  // The consumer starts only after the power loss.
  simulation.control(SECOND_US / 2, 'end', () => {
    hosts[2]!.crash('process-kill');
  });
  simulation.control(6 * SECOND_US, 'end', () => {
    disks.powerLoss(0);
  });
  simulation.start(0, 7 * SECOND_US);
  simulation.start(2, 8 * SECOND_US);
  await simulation.runAsync({ untilUs: 20 * SECOND_US });
  const read = ordersIn(world, 'read');
  const lost = [...ordersIn(world, 'sent')].filter((order) => !read.has(order));
  expect(lost.length).toBeGreaterThan(0);
});
