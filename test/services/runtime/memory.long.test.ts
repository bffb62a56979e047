import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

import { expect, test } from 'vitest';

import { serviceWorld } from './service-world.ts';

const project = join(import.meta.dirname, 'programs');
setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

/** Stops the run while the two programs still have an open connection. */
async function run(): Promise<void> {
  const { simulation } = serviceWorld({
    project,
    trace: 'off',
    services: {
      greeter: { entry: join(project, 'greeter.cjs') },
      visitor: { entry: join(project, 'visitor.mjs') },
    },
  });
  await simulation.runAsync({ untilUs: 1_500_000 });
}

async function heapAfter(runs: number): Promise<number> {
  for (let count = 0; count < runs; count += 1) await run();
  for (let turn = 0; turn < 5; turn += 1) {
    collect();
    await new Promise((resolve) => {
      setImmediate(resolve);
    });
  }
  return process.memoryUsage().heapUsed;
}

test('simulations that are abandoned mid-run are garbage collected', async () => {
  await heapAfter(10);
  const before = await heapAfter(5);
  const after = await heapAfter(30);
  expect(after - before).toBeLessThan(30 * 100_000);
});
