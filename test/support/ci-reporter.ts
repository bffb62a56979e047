import { writeFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

function summarizeFile(module: TestModule) {
  const select = (state) => [...module.children.allTests(state)];
  const failures = select('failed').map((test) => test.fullName);
  // A failed import, hook or budget fails the file, but no test.
  if (failures.length === 0 && (module.state() === 'failed' || select('pending').length > 0))
    failures.push(module.errors()[0]?.message.split('\n')[0] ?? 'the file did not finish');
  return {
    file: relative('.', module.moduleId).replaceAll(sep, '/'),
    passed: select('passed').length,
    failures,
    skips: select('skipped').map(
      (test) => test.result().note ?? test.meta().skipReason ?? 'no reason given',
    ),
    ...module.meta(),
  };
}

/** Writes the result of each test file to SPLITBRAIN_TEST_RESULTS, for the gate and the release check. */
export default class CiReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    writeFileSync(
      process.env['SPLITBRAIN_TEST_RESULTS']!,
      JSON.stringify(modules.map(summarizeFile)),
    );
  }
}
