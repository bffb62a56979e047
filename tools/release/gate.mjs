// `.ci/run`. It starts before `npm ci`, so it and its imports use no package.
import { rmSync } from 'node:fs';

import { createShellStep, ROOT } from './command.mjs';
import { listInstallSteps } from './install-steps.mjs';
import { runTestCommand, runVitest } from './run-tests.mjs';
import { printSummary, runSteps } from './steps.mjs';

const FOLDER = '.cache/gate';

const CHECKS = [
  { name: 'quick tests', run: (log) => runTestCommand(log, ['sh', '.ci/quick-tests']) },
  createShellStep('lint', 'npm run --silent lint'),
  createShellStep('type check', 'npm run --silent typecheck'),
  createShellStep('format check', 'npx oxfmt --check'),
  createShellStep('package', 'npx publint --strict'),
  createShellStep('fuzz core', 'node bin/splitbrain.js fuzz core --seeds 1..100 --no-files'),
];

const LONG_TESTS = { name: 'long tests', run: (log) => runVitest(log, ['--project', 'long*']) };

process.chdir(ROOT);
rmSync(FOLDER, { recursive: true, force: true });
delete process.env.SPLITBRAIN_TEST_SEED;
console.log(`The logs are in ${FOLDER}.`);

const results = [];
for (const [steps, jobs] of [
  [listInstallSteps('gate'), 3],
  [CHECKS, 2],
  [[LONG_TESTS], 1],
]) {
  results.push(...(await runSteps(steps, { folder: FOLDER, jobs })));
  if (results.some(({ status }) => status !== 'passed')) break;
}
printSummary(results);
