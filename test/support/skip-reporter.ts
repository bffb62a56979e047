import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

/** Prints a line for each file and reason with skipped tests. `.ci/run` collects these lines. */
export default class SkipReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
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
}
