import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { serviceWorld } from './service-world.ts';

const project = join(import.meta.dirname, 'programs');
const entry = join(project, 'channels.mjs');

test('message channels behave as in Node.js, and the process exits when they are closed', async () => {
  const world = serviceWorld({ project, services: { api: { entry } } });
  await world.simulation.runAsync({ untilUs: 1_000_000 });
  expect(world.simulation.failures).toEqual([]);
  const printed = world.log.map((line) => line.replace(/^\d+ api /, ''));
  const real = execFileSync(process.execPath, [entry], { encoding: 'utf8' });
  expect(printed.join('\n')).toBe(real.trimEnd());
});
