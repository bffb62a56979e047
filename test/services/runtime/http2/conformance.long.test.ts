import * as http2 from 'node:http2';
import * as https from 'node:https';
import * as net from 'node:net';
import { join } from 'node:path';

import { beforeAll, expect, test } from 'vitest';

import { endsOf, observeOnHost } from '../on-host.ts';
import { serviceWorld } from '../service-world.ts';
import { stories } from './stories.ts';

const UNTIL_MS = 700;

// Run these before any simulation, whose computation would delay the real timers.
let onHost: Awaited<ReturnType<typeof observeOnHost>>;
beforeAll(async () => {
  onHost = await observeOnHost(stories, { http2, https, net }, UNTIL_MS);
});

async function playSimulated(name: string): Promise<{ log: string[]; hash: string }> {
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

test.each(Object.keys(stories))('behaves as on real sockets: %s', async (name) => {
  const played = await playSimulated(name);
  const real = await onHost(name, endsOf(played.log));
  expect(Object.keys(real)).not.toEqual([]);
  expect(endsOf(played.log)).toEqual(real);
  expect((await playSimulated(name)).hash).toBe(played.hash);
});
