import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

import { listSkipReasons } from '../../tools/release/result-reporter.mjs';

/** A quick test file that takes longer belongs in the long suite. */
const SLOW_FILE_MS = 2_000;

/** Prints the lines that `.ci/run` collects for its summary. A slow file never fails the run. */
export default class CiReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const module of modules) {
      for (const line of listSkipReasons(module)) console.log(line);
      const { duration } = module.diagnostic();
      if (duration > SLOW_FILE_MS && /(?<!\.long)\.test\.ts$/.test(module.moduleId))
        console.log(`slow: ${(duration / 1000).toFixed(1)} s in ${relative('.', module.moduleId)}`);
    }
  }
}
