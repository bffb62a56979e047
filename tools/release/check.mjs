// `npm run release:check`: runs `.ci/run`, and what that leaves out. See "Release" in CONTRIBUTING.md.
import { execFileSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { Command } from 'commander';

import { SAMPLE_SEED } from '../../test/support/sample-seed.mjs';
import { auditBundledPackages } from './audit.mjs';
import { listBugSteps } from './bug-steps.mjs';
import { ROOT, runLogged } from './command.mjs';
import { createStepHasher, PRODUCT } from './inputs.mjs';
import { runSteps, summarize } from './progress.mjs';
import { listRaceSteps } from './race-steps.mjs';
import { listTestSteps, TIMING_STEP } from './test-steps.mjs';

const NOT_INCLUDED =
  'npm run coverage, the tests with SPLITBRAIN_TEST_FULL=1, and the searches of the benchmarks';

const hashStep = createStepHasher(ROOT);
const STEPS = [
  // It comes first, because it also installs the servers and packages that the other steps need.
  {
    name: 'ci',
    inputs: [['.']],
    settings: SAMPLE_SEED,
    runsAlone: true,
    run: async (log) => ({ notes: (await runLogged(log, ['sh', '.ci/run'])).slice(-2) }),
  },
  { name: 'audit', inputs: [PRODUCT, ['tools/release/audit.mjs']], run: auditBundledPackages },
  ...listTestSteps(),
  ...listRaceSteps(),
  ...listBugSteps(),
  TIMING_STEP,
].map((step) => ({ ...step, key: hashStep(step) }));

const program = new Command('npm run release:check --')
  .description('Runs the checks for a release, except those that have passed with the same inputs.')
  .argument('[steps...]', 'steps such as tests/browser, or groups such as bugs (default: all)')
  .option('--list', 'only print the names of the steps')
  .option('--status', 'only print the summary of the stored results')
  // One more than there are processors, because many tests wait for a server or a timer.
  .option('--jobs <n>', 'steps to run at the same time', Number, availableParallelism() + 1)
  .parse();
const { list, status, jobs } = program.opts();
if (!Number.isInteger(jobs) || jobs < 1)
  program.error('error: --jobs needs a whole number above 0.');
const matches = (name, word) => `${name}/`.startsWith(`${word}/`);
const isSelected = (name) =>
  program.args.length === 0 || program.args.some((word) => matches(name, word));
const unknown = program.args.find((word) => !STEPS.some(({ name }) => matches(name, word)));
if (unknown !== undefined)
  program.error(`error: no step is named ${unknown}. --list prints the names.`);

const selected = STEPS.filter(({ name }) => isSelected(name));

if (list) console.log(selected.map(({ name }) => name).join('\n'));
else {
  process.chdir(ROOT);
  const options = {
    folder: '.cache/release/steps',
    jobs,
    print: console.log,
  };
  console.log(`Logs and results: ${options.folder}`);
  if (!status) {
    execFileSync(process.execPath, ['tools/build.mjs'], { stdio: 'inherit' });
    await runSteps(selected, options);
    console.log(`This run took ${Math.round(process.uptime())} s.`);
  }
  const { lines, exitCode } = summarize(STEPS, options);
  console.log(['== summary', `not included: ${NOT_INCLUDED}`, ...lines].join('\n'));
  process.exitCode = exitCode;
}
