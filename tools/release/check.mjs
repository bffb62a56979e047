// `npm run release:check`: runs every check at full size. See "Release" in CONTRIBUTING.md.
import { execFileSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { Command } from 'commander';

import { auditBundledPackages } from './audit.mjs';
import { listBugSteps, listRaceSteps } from './benchmark-steps.mjs';
import { ROOT, runLogged, runScript } from './command.mjs';
import { hashSource, runSteps, summarize } from './progress.mjs';
import { listTestSteps, TIMING_STEP } from './test-steps.mjs';

const PREVIOUS_RELEASE = '3cc5bcb3';

const check = (name, command = ['npm', 'run', '--silent', name]) => ({
  name,
  run: async (log) => void (await runLogged(log, command)),
});
/** Speed has no threshold, so the summary shows the ratios. */
const measure = (name, ...args) => ({
  name,
  runsAlone: true,
  run: async (log) => ({ notes: await runScript(log, ...args) }),
});

const STEPS = [
  ...['typecheck', 'lint', 'format:check'].map((name) => check(name)),
  // Otherwise, the first steps for races would all install these at the same time.
  {
    runsAlone: true,
    ...check('install', [
      'npm',
      'ci',
      '--prefix=benchmarks/races/services',
      '--ignore-scripts',
      '--engine-strict=false',
      '--no-audit',
    ]),
  },
  // The tests wait for this step, so the steps above do not see the files that tests write.
  { ...check('package', ['npx', 'publint', '--strict']), runsAlone: true },
  { name: 'audit', run: auditBundledPackages },
  ...listTestSteps(),
  {
    name: 'coverage',
    async run(log) {
      const lines = await runLogged(log, ['npm', 'run', 'coverage'], { VITEST_MAX_WORKERS: '1' });
      return { notes: lines.filter((line) => line.startsWith('Lines ')) };
    },
  },
  ...listBugSteps(),
  ...listRaceSteps(),
  TIMING_STEP,
  measure('speed/real', 'bench:speed'),
  measure('speed/previous', 'bench:compare', PREVIOUS_RELEASE),
];

const program = new Command('npm run release:check --')
  .description('Runs every check at full size, except those that have passed on the same source.')
  .argument('[steps...]', 'steps such as long/3, or groups such as bugs (default: all)')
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
    source: hashSource(ROOT),
    jobs,
    print: console.log,
  };
  console.log(`Logs and results: ${options.folder}`);
  if (!status) {
    execFileSync(process.execPath, ['tools/build.mjs'], { stdio: 'inherit' });
    await runSteps(selected, options);
  }
  const { lines, exitCode } = summarize(STEPS, options);
  console.log(['== summary', ...lines].join('\n'));
  process.exitCode = exitCode;
}
