import { join } from 'node:path';

import { expect, test } from 'vitest';

import { matchMessage } from '../../message.ts';
import { serviceWorld } from './service-world.ts';

const project = join(import.meta.dirname, 'programs');

function greeting() {
  return serviceWorld({
    project,
    services: {
      greeter: { entry: join(project, 'greeter.cjs') },
      visitor: { entry: join(project, 'visitor.mjs') },
    },
  });
}

test('two Node.js programs communicate over HTTP in simulated time', async () => {
  const { simulation, log } = greeting();
  await simulation.runAsync({ untilUs: 10_000_000 });
  expect(simulation.failures).toEqual([]);
  expect(log).toEqual([
    '0 greeter listening',
    '54 visitor Thu, 01 Jan 2026 00:00:00 GMT first 1 2026-01-01T00:00:00.053Z',
    '1106 visitor Thu, 01 Jan 2026 00:00:01 GMT second 2 2026-01-01T00:00:01.105Z',
    '2158 visitor Thu, 01 Jan 2026 00:00:02 GMT third 3 2026-01-01T00:00:02.157Z',
  ]);
});

test('a killed program refuses connections, and restarts without its in-memory state', async () => {
  const { simulation, hosts, log } = greeting();
  simulation.control(900_000, 'kill', () => {
    hosts[0]!.crash('process-kill');
  });
  simulation.start(0, 1_500_000);
  await simulation.runAsync({ untilUs: 10_000_000 });
  expect(log.filter((line) => line.includes('visitor'))).toEqual([
    expect.stringContaining('first 1'),
    expect.stringContaining('second TypeError ECONNREFUSED'),
    expect.stringContaining('third 1'),
  ]);
});

test('the same seed produces the same run', async () => {
  const hashes = [];
  for (let run = 0; run < 3; run += 1) {
    const { simulation } = greeting();
    await simulation.runAsync({ untilUs: 10_000_000 });
    hashes.push(simulation.trace.hash());
  }
  expect(new Set(hashes).size).toBe(1);
});

test("code that reaches the host's globals gets the process's simulated ones", async () => {
  const { simulation, log } = serviceWorld({
    project,
    services: { seeker: { entry: join(project, 'seeker.cjs') } },
  });
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(simulation.failures).toEqual([]);
  expect(log).toEqual([
    '0 seeker 2026-01-01T00:00:00.000Z 2026-01-01T00:00:00.000Z 1767225600000',
    '500 seeker later 500',
  ]);
});

test('an unsupported API is rejected, naming the node, the line and an alternative', async () => {
  const { simulation, log } = serviceWorld({
    project,
    services: { api: { entry: join(project, 'refused.cjs') } },
  });
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(log).toEqual([
    matchMessage(
      '0 api ERR_NOT_SIMULATED',
      'worker_threads.Worker',
      'test/services/runtime/programs/refused.cjs:4',
    ),
    matchMessage(
      '0 api ERR_NOT_SIMULATED',
      'dgram.createSocket',
      'test/services/runtime/programs/refused.cjs:5',
    ),
    matchMessage(
      '0 api ERR_NOT_SIMULATED',
      'child_process.fork',
      'test/services/runtime/programs/refused.cjs:6',
    ),
  ]);
});

test("a program's additions to built-in objects disappear with its process", async () => {
  const { simulation, hosts, log } = serviceWorld({
    project,
    services: { api: { entry: join(project, 'additions.cjs') } },
  });
  simulation.control(50_000, 'kill', () => {
    hosts[0]!.crash('process-kill');
  });
  simulation.start(0, 200_000);
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(log).toEqual(['300 api later']);
  expect(Object.keys(Promise)).toEqual([]);
});

test("a service can call fetch more often than the host's resource timing buffer allows", async () => {
  const { simulation, log } = serviceWorld({
    project,
    services: { one: { entry: `${project}/many-fetches.mjs` } },
  });
  await simulation.runAsync({ untilUs: 60_000_000 });
  expect(log.at(-1)).toMatch(/ one 300 answers$/);
});

test('an assigned global is visible as a bare identifier, and only in that process', async () => {
  const { simulation, log } = serviceWorld({
    project,
    services: {
      one: { entry: `${project}/assigned.cjs` },
      two: { entry: `${project}/asking.cjs` },
    },
  });
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(log.map((line) => line.replace(/^\S+ /, ''))).toEqual([
    'one mine number true',
    'two function undefined undefined',
  ]);
  expect('ofOne' in Array.prototype).toBe(false);
});

test("values from built-in modules pass the program's instanceof checks", async () => {
  const { simulation, log } = serviceWorld({
    project,
    services: { types: { entry: join(project, 'types.cjs') } },
  });
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(log).toEqual(['0 types 11 checked, not so: none']);
});
