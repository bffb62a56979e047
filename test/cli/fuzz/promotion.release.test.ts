import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';

import { BIN, Workshop } from '../../e2e/cli.ts';

const SEEDS = 300;
// A pipe would lose the end of this long text when the process exits.
const SAVE_COLLECTIONS = `data:text/javascript,import { GCProfiler } from 'node:v8';
  import { writeFileSync } from 'node:fs';
  const profiler = new GCProfiler();
  profiler.start();
  process.on('exit', () => writeFileSync('gc.json', JSON.stringify(profiler.stop().statistics)));`;

const getOldBytes = ({ heapSpaceStatistics }): number =>
  heapSpaceStatistics.find(({ spaceName }) => spaceName === 'old_space').spaceUsedSize;

// One closure that V8 allocates in the old generation, such as a function that is assigned to a
// property, keeps its whole world alive. A collection then promotes a fifth of what it frees.
it('a finished run is collected with the young generation', () => {
  const args = `fuzz default-faults --seeds ${SEEDS} -j 0 --no-state --verify-determinism 0`;
  const shop = new Workshop();
  onTestFinished(() => shop.remove());
  spawnSync(process.execPath, ['--import', SAVE_COLLECTIONS, BIN, ...args.split(' ')], {
    cwd: shop.path('.'),
  });
  const collections = JSON.parse(readFileSync(shop.path('gc.json'), 'utf8'));
  // The earlier collections include the start-up.
  const shares = collections
    .filter(({ gcType }) => gcType === 'Scavenge')
    .slice(-20)
    .map(({ beforeGC, afterGC }) => {
      const freedBytes = beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
      return (getOldBytes(afterGC) - getOldBytes(beforeGC)) / freedBytes;
    })
    .sort((a, b) => a - b);
  expect(shares[10]).toBeLessThan(0.05);
});
