import { join } from 'node:path';

import { expect, test } from 'vitest';

import { mongodb as mongodbService } from '../../src/api/services.ts';
import { mongodb } from '../../src/services/servers/mongodb/index.ts';
import { Primaries } from '../../src/sim/primaries/primaries.ts';
import { runServices } from '../services/define/run-services.ts';
import { serviceWorld, type ServiceWorld } from '../services/runtime/service-world.ts';
import { FAILOVER_LINES, FAILOVER_PROGRAM, MEMBERS } from './mongodb-failover.ts';

const project = import.meta.dirname;

function createWorld(entry: string, env: Record<string, string>): ServiceWorld {
  const world = serviceWorld({
    project,
    guard: false,
    disk: { syncLatency: { kind: 'constant', us: 2_000 }, unsynced: 'none' },
    servers: Object.fromEntries(
      MEMBERS.map((name) => [name, mongodb({ replicationLagMs: 50, electionTimeoutMs: 3_000 })]),
    ),
    services: { app: { entry, env } },
  });
  Primaries.of(world.simulation).clusters = [
    { name: 'db', server: 'mongodb', members: MEMBERS, sentinels: [] },
  ];
  return world;
}

const linesOf = ({ log }: ServiceWorld): string[] =>
  log
    .filter((line) => line.split(' ')[1] === 'app')
    .map((line) => line.split(' ').slice(2).join(' '));

test('a client works through a step-down and a crash of the primary', async () => {
  const world = createWorld(FAILOVER_PROGRAM, {
    HOSTS: MEMBERS.map((name) => `${name}:27017`).join(),
  });
  const { simulation, hosts } = world;
  const findVictim = (): string | undefined => /^kill (\w+)/m.exec(linesOf(world).join('\n'))?.[1];
  for (let untilUs = 0; findVictim() === undefined && untilUs < 20_000_000; untilUs += 20_000)
    await simulation.runAsync({ untilUs });
  simulation.control(simulation.nowUs + 20_000, 'kill', () => {
    hosts.find(({ name }) => name === findVictim())?.crash('process-kill');
  });
  await simulation.runAsync({ untilUs: 60_000_000 });
  expect(linesOf(world).filter((line) => !line.startsWith('kill'))).toEqual(FAILOVER_LINES);
});

/** Keeps the secondaries down while the primary takes its last writes, and then replaces it. */
async function replacePrimary(
  w: string,
): Promise<{ world: ServiceWorld; acknowledged: number; lost: number[] }> {
  const world = createWorld(join(project, 'programs/mongodb-writer.cjs'), { W: w });
  const { simulation, hosts } = world;
  simulation.control(3_000_000, 'kill the secondaries', () => {
    for (const host of hosts.slice(1, 3)) host.crash('process-kill');
  });
  simulation.control(4_500_000, 'kill the primary', () => {
    hosts[0]!.crash('process-kill');
  });
  for (const [node, atUs] of [12_000_000, 5_000_000, 5_000_000].entries())
    simulation.start(node, atUs);
  await simulation.runAsync({ untilUs: 50_000_000 });
  return {
    world,
    ...(JSON.parse(linesOf(world).at(-1)!) as { acknowledged: number; lost: number[] }),
  };
}

test('a former primary rolls back its `w: 1` writes, and the loss is reported', async () => {
  const { world, lost } = await replacePrimary('1');
  const { count, example } = Primaries.of(world.simulation).losses[0]!;
  expect(lost).toEqual([count, count, count]);
  expect(example).toContain('insert test.items');
  expect((await replacePrimary('1')).world.simulation.trace.hash()).toBe(
    world.simulation.trace.hash(),
  );
});

test('a member stays in the state ROLLBACK for rollbackMs', async () => {
  const states: string[] = [];
  await runServices({
    services: { db: mongodbService({ members: 3, electionTimeoutMs: 3_000, rollbackMs: 4_000 }) },
    duration: '20s',
    faults: [
      { id: 'f1', kind: 'partition', groups: [['db1'], ['db2', 'db3']], at: '1s', for: '8s' },
    ],
    async client({ mongodb: query, wait }) {
      await wait('2s');
      await query('db1', 'shop', { insert: 'orders', documents: [{}], writeConcern: { w: 1 } });
      for (const time of ['10s', '4s']) {
        await wait(time);
        const [status] = await query('db1', 'admin', { replSetGetStatus: 1 });
        states.push(status.members[0].stateStr);
      }
    },
  });
  expect(states).toEqual(['ROLLBACK', 'SECONDARY']);
});

test('majority writes survive the same failover', async () => {
  const { world, acknowledged, lost } = await replacePrimary('majority');
  expect(acknowledged).toBeGreaterThan(40);
  expect(lost).toEqual([0, 0, 0]);
  expect(Primaries.of(world.simulation).losses).toEqual([]);
});
