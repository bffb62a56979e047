import * as net from 'node:net';
import { join } from 'node:path';

import { beforeAll, expect, test } from 'vitest';

import { groupByEnd, observeOnHost } from '../on-host.ts';
import { serviceWorld, type ServiceWorldOptions } from '../service-world.ts';
import { cases } from './cases.ts';

const UNTIL_MS = 700;

async function runSimulated(
  name: string,
  options: Partial<ServiceWorldOptions>,
): Promise<string[]> {
  const project = import.meta.dirname;
  const { simulation, log } = serviceWorld({
    ...options,
    project,
    guard: false,
    services: { one: { entry: join(project, 'run-case.ts'), argv: [name] } },
  });
  await simulation.runAsync({ untilUs: UNTIL_MS * 1000 });
  expect(simulation.failures).toEqual([]);
  return log.map((line) => line.replace(/^\S+ one /, ''));
}

// Run these before any simulation, whose computation would delay the real timers.
let onHost: Awaited<ReturnType<typeof observeOnHost>>;
beforeAll(async () => {
  onHost = await observeOnHost(cases, { net }, UNTIL_MS);
});

test.each(Object.keys(cases))('behaves as on real sockets: %s', async (name) => {
  const simulated = groupByEnd(await runSimulated(name, {}));
  const real = await onHost(name, simulated);
  expect(Object.keys(real)).not.toEqual([]);
  expect(simulated).toEqual(real);
  expect(groupByEnd(await runSimulated(name, { ties: 'shuffled' }))).toEqual(real);
});
