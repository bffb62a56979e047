import * as http2 from 'node:http2';
import * as https from 'node:https';
import * as net from 'node:net';
import { join } from 'node:path';

import { beforeAll, expect, test } from 'vitest';

import { groupByEnd, observeOnHost } from '../on-host.ts';
import { serviceWorld } from '../service-world.ts';
import { cases } from './cases.ts';

const UNTIL_MS = 700;

// Run these before any simulation, whose computation would delay the real timers.
let onHost: Awaited<ReturnType<typeof observeOnHost>>;
beforeAll(async () => {
  onHost = await observeOnHost(cases, { http2, https, net }, UNTIL_MS);
});

async function runSimulated(name: string): Promise<{ log: string[]; hash: string }> {
  const project = import.meta.dirname;
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    services: { one: { entry: join(project, 'run-case.ts'), argv: [name] } },
  });
  await simulation.runAsync({ untilUs: UNTIL_MS * 1000 });
  expect(simulation.failures).toEqual([]);
  return { log: log.map((line) => line.replace(/^\S+ one /, '')), hash: simulation.trace.hash() };
}

test.each(Object.keys(cases))('behaves as on real sockets: %s', async (name) => {
  const simulated = await runSimulated(name);
  const real = await onHost(name, groupByEnd(simulated.log));
  expect(Object.keys(real)).not.toEqual([]);
  expect(groupByEnd(simulated.log)).toEqual(real);
  expect((await runSimulated(name)).hash).toBe(simulated.hash);
});
