import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { CallLog } from '../../src/sim/calls/call-log.ts';
import { matchesCall } from '../../src/sim/calls/call-pattern.ts';
import { matchMessage } from '../message.ts';
import { serviceWorld, type ServiceWorld } from '../services/runtime/service-world.ts';
import { loadServer } from '../services/servers/load-server.ts';

const mongodb = await loadServer('mongodb');

const project = import.meta.dirname;

function worldWith(program: string, concern = {}): ServiceWorld {
  const env = { MONGODB_URL: 'mongodb://db:27017/test', CONCERN: JSON.stringify(concern) };
  return serviceWorld({
    project,
    guard: false,
    disk: { syncLatency: { kind: 'constant', us: 2_000 }, unsynced: 'none' },
    servers: { db: mongodb() },
    services: { app: { entry: join(project, 'programs', program), env } },
  });
}

const linesOf = ({ log }: ServiceWorld): string[] =>
  log.map((line) => line.split(' ').slice(2).join(' '));

test('the driver gets the same responses as from a real server', async () => {
  const world = worldWith('mongodb-tour.cjs');
  await world.simulation.runAsync({ untilUs: 20_000_000 });
  const real = readFileSync(join(project, 'programs/mongodb-tour.txt'), 'utf8');
  expect(linesOf(world)).toEqual(real.trimEnd().split('\n'));
});

test('the driver logs in only with the right password', async () => {
  const world = serviceWorld({
    project,
    servers: { db: mongodb({ password: 'secret' }) },
    services: { app: { entry: join(project, 'programs/mongodb-login.cjs') } },
  });
  await world.simulation.runAsync({ untilUs: 5_000_000 });
  expect(linesOf(world)).toEqual(['0 AuthenticationFailed', '0 AuthenticationFailed']);
});

test('common mongoose operations work', async () => {
  const world = worldWith('mongodb-mongoose.cjs');
  await world.simulation.runAsync({ untilUs: 20_000_000 });
  expect(linesOf(world)).toEqual([
    'twice: 11000',
    'found: ["ann","1.50",11]',
    'after: [0,31]',
    matchMessage('refused', '$geoNear'),
  ]);
});

test('agenda runs each job once, even if the database is killed in between', async () => {
  const world = worldWith('mongodb-jobs.mjs');
  const { simulation, hosts } = world;
  const { calls } = CallLog.of(simulation);
  simulation.control(3_000_000, 'kill', () => {
    hosts[0]!.crash('process-kill');
  });
  simulation.start(0, 4_000_000);
  await simulation.runAsync({ untilUs: 20_000_000 });
  expect(linesOf(world).filter((line) => line.startsWith('greets'))).toEqual([
    'greets ann',
    'greets bob',
  ]);
  // A fault can name these commands as its trigger.
  for (const request of ['createIndexes agendaJobs', 'findAndModify agendaJobs'])
    expect(calls.find((call) => matchesCall(request, call))?.response?.isError).toBe(false);
});

interface Tally {
  readonly done: number;
  readonly unknown: number;
  readonly counted: number;
}

/** Increments a counter while the server is killed and later loses power. */
async function runCounter(concern: object): Promise<Tally> {
  const world = worldWith('mongodb-counter.cjs', concern);
  const { simulation, hosts, disks } = world;
  simulation.control(1_500_000, 'kill', () => {
    hosts[0]!.crash('process-kill');
  });
  simulation.start(0, 1_900_000);
  simulation.control(4_000_000, 'power', () => {
    disks.powerLoss(0);
  });
  simulation.start(0, 4_400_000);
  await simulation.runAsync({ untilUs: 60_000_000 });
  return JSON.parse(linesOf(world).at(-1)!) as Tally;
}

test('majority-acknowledged writes survive, and retried writes are applied once', async () => {
  const { done, unknown, counted: count } = await runCounter({});
  expect(count).toBeGreaterThanOrEqual(done);
  expect(count).toBeLessThanOrEqual(done + unknown);
});

test('with `w: 1` and no journaling, the most recent writes are lost', async () => {
  const { done, counted: count } = await runCounter({ w: 1 });
  expect(count).toBeLessThan(done);
});
