import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';

import { BIN } from '../../e2e/cli.ts';

const SEEDS = 300;
const PRINT_COLLECTIONS = `data:text/javascript,import { GCProfiler } from 'node:v8';
  const profiler = new GCProfiler();
  profiler.start();
  process.on('exit', () => console.error(JSON.stringify(profiler.stop().statistics)));`;

const getOldBytes = ({ heapSpaceStatistics }): number =>
  heapSpaceStatistics.find(({ spaceName }) => spaceName === 'old_space').spaceUsedSize;

// One closure that V8 allocates in the old generation, such as a function that is assigned to a
// property, keeps its whole world alive. A collection then promotes a fifth of what it frees.
it('a finished run is collected with the young generation', () => {
  const args = `fuzz default-faults --seeds ${SEEDS} -j 0 --no-state --verify-determinism 0`;
  const { stderr } = spawnSync(
    process.execPath,
    ['--import', PRINT_COLLECTIONS, BIN, ...args.split(' ')],
    { cwd: tmpdir(), encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity },
  );
  const collections = JSON.parse(stderr.trimEnd().split('\n').at(-1)!);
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
