// The command line of `npm run release:check` and `npm run test:full`.
import { execFileSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { Command } from 'commander';

import { ROOT } from './command.mjs';
import { createStepHasher } from './inputs.mjs';
import { runSteps, summarize } from './progress.mjs';

export async function runStepCommand({ script, listSteps, folder, notIncluded, countsTests }) {
  const program = new Command(`npm run ${script} --`)
    .description('Runs the steps that have not passed with the same inputs.')
    .argument('[steps...]', 'names of steps, or their beginnings up to a slash (default: all)')
    .option('--list', 'only print the names of the steps')
    .option('--status', 'only print the summary of the stored results')
    // One more than there are processors, because many tests wait for a server or a timer.
    .option('--jobs <n>', 'steps to run at the same time', Number, availableParallelism() + 1)
    .parse();
  const { list, status, jobs } = program.opts();
  if (!Number.isInteger(jobs) || jobs < 1)
    program.error('error: --jobs needs a whole number above 0.');
  const hashStep = createStepHasher(ROOT);
  const steps = listSteps().map((step) => ({ ...step, key: hashStep(step) }));
  const matches = (name, word) => `${name}/`.startsWith(`${word}/`);
  const isSelected = (name) =>
    program.args.length === 0 || program.args.some((word) => matches(name, word));
  const unknown = program.args.find((word) => !steps.some(({ name }) => matches(name, word)));
  if (unknown !== undefined)
    program.error(`error: no step is named ${unknown}. --list prints the names.`);

  const selected = steps.filter(({ name }) => isSelected(name));

  if (list) {
    console.log(selected.map(({ name }) => name).join('\n'));
    return;
  }
  process.chdir(ROOT);
  const options = {
    folder,
    countsTests,
    jobs,
    print: console.log,
  };
  console.log(`Logs and results: ${options.folder}`);
  if (!status) {
    execFileSync(process.execPath, ['tools/build.mjs'], { stdio: 'inherit' });
    await runSteps(selected, options);
    console.log(`This run took ${Math.round(process.uptime())} s.`);
  }
  const { lines, exitCode } = summarize(steps, options);
  console.log(['== summary', `not included: ${notIncluded}`, ...lines].join('\n'));
  process.exitCode = exitCode;
}
