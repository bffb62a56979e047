// `npm run test:full`: runs every case of the test files that `.ci/run` samples or scales down.
import { runStepCommand } from './step-command.mjs';
import { listFullSteps } from './test-steps.mjs';

await runStepCommand({
  script: 'test:full',
  listSteps: listFullSteps,
  folder: '.cache/release/full-tests',
  notIncluded: 'the test files that .ci/run runs in full',
  countsTests: true,
});
