import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

/** A quick test file that takes longer belongs in the long suite. */
const SLOW_FILE_MS = 2_000;
const MAX_SLOWEST_FILES = 25;

/** Prints the lines that `.ci/run` collects for its summary. A slow file never fails the run. */
export default class CiReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    printSkipped(modules);
    printSlow(modules);
    printSlowest(modules);
  }
}

function printSkipped(modules: readonly TestModule[]): void {
  const counts = new Map<string, number>();
  for (const module of modules)
    for (const test of module.children.allTests('skipped')) {
      const result = test.result();
      const note = result.state === 'skipped' ? result.note : undefined;
      const reason = note ?? (test.options.mode === 'skip' ? test.meta().skipReason : undefined);
      const key = `${relative('.', module.moduleId)}: ${reason ?? 'no reason given'}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  for (const [key, count] of counts) console.log(`skipped ${count} in ${key}`);
}

function printSlow(modules: readonly TestModule[]): void {
  for (const module of modules) {
    const { duration } = module.diagnostic();
    if (duration > SLOW_FILE_MS && /(?<!\.long)\.test\.ts$/.test(module.moduleId))
      console.log(`slow: ${(duration / 1000).toFixed(1)} s in ${relative('.', module.moduleId)}`);
  }
}

/** Prints the long and browser test files that took the most time, the slowest first. */
function printSlowest(modules: readonly TestModule[]): void {
  const files = modules
    .filter(({ moduleId }) => /\.(?:long\.test|browser)\.ts$/.test(moduleId))
    .map((module) => {
      // Some files do their work while they are imported.
      const { duration, collectDuration } = module.diagnostic();
      return { file: relative('.', module.moduleId), ms: duration + collectDuration };
    })
    .sort((a, b) => b.ms - a.ms);
  for (const { file, ms } of files.slice(0, MAX_SLOWEST_FILES))
    console.log(`slowest: ${Math.round(ms / 1000)} s in ${file}`);
}
