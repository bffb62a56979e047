// `npm run release:check`: what needs other programs or new seeds. See "Release" in CONTRIBUTING.md.
import { availableParallelism } from 'node:os';
import { posix } from 'node:path';
import { Command } from 'commander';

import { auditBundledPackages } from './audit.mjs';
import { listBugSteps } from './bug-steps.mjs';
import { ROOT } from './command.mjs';
import { HOST_STEPS } from './host-steps.mjs';
import { listInstallSteps } from './install-steps.mjs';
import { INSTALLER_STEPS } from './installer-steps.mjs';
import { listRaceSteps } from './race-steps.mjs';
import { printSummary, runSteps } from './steps.mjs';
import { NIGHTLY_STEP, TEMPLATE_STEPS } from './template-steps.mjs';
import { listTestSteps, SEED } from './test-steps.mjs';

const FOLDER = '.cache/release/steps';

/** The long steps start first, and those that need an idle machine last. */
const steps = [
  NIGHTLY_STEP,
  ...HOST_STEPS,
  ...listTestSteps(),
  ...INSTALLER_STEPS,
  ...TEMPLATE_STEPS,
  ...listRaceSteps(),
  ...listBugSteps(),
  { name: 'audit', run: auditBundledPackages },
].sort((a, b) => (a.runsAlone ?? false) - (b.runsAlone ?? false));

const program = new Command('npm run release:check --')
  .argument('[steps...]', 'names of steps, or their beginnings up to a slash (default: all)')
  .option('--list', 'only print the names of the steps')
  .parse();
const matches = ({ name }, word) => `${name}/`.startsWith(posix.normalize(`${word}/`));
const unknown = program.args.find((word) => !steps.some((step) => matches(step, word)));
if (unknown !== undefined)
  program.error(`error: no step is named ${unknown}. --list prints the names.`);
const selected = steps.filter(
  (step) => program.args.length === 0 || program.args.some((word) => matches(step, word)),
);

if (program.opts().list) console.log(selected.map(({ name }) => name).join('\n'));
else {
  process.chdir(ROOT);
  console.log(`The logs are in ${FOLDER}. To repeat the new seeds: SPLITBRAIN_TEST_SEED=${SEED}`);
  // One more than there are processors, because many steps wait for a server or a timer.
  const options = { folder: FOLDER, jobs: availableParallelism() + 1 };
  const results = await runSteps(listInstallSteps('release'), options);
  if (results.every(({ status }) => status === 'passed'))
    results.push(...(await runSteps(selected, options)));
  printSummary(results);
}
