// The command line of `npm run release:check` and `npm run soak`.
import { execFileSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { posix } from 'node:path';
import { Command } from 'commander';

import { ROOT } from './command.mjs';
import { createStepHasher } from './inputs.mjs';
import { forgetResults, runSteps, summarize } from './progress.mjs';

/** With `summarizesSelection`, the summary and the exit code cover only the steps that were named. */
export async function runStepCommand(command) {
  const { script, listSteps, folder, notIncluded, countsTests, prepare, run = runSteps } = command;
  const program = new Command(`npm run ${script} --`)
    .description('Runs the steps that have not passed with the same inputs.')
    .argument('[steps...]', 'names of steps, or their beginnings up to a slash (default: all)')
    .option('--list', 'only print the names of the steps')
    .option('--status', 'only print the summary of the stored results')
    .option('--restart', 'also run the steps that have passed')
    // One more than there are processors, because many tests wait for a server or a timer.
    .option('--jobs <n>', 'steps to run at the same time', Number, availableParallelism() + 1)
    .parse();
  const { list, status, restart, jobs } = program.opts();
  if (!Number.isInteger(jobs) || jobs < 1)
    program.error('error: --jobs needs a whole number above 0.');
  const hashStep = createStepHasher(ROOT);
  const steps = listSteps().map((step) => ({ ...step, key: hashStep(step) }));
  const matches = (name, word) => `${name}/`.startsWith(posix.normalize(`${word}/`));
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
    prepare?.();
    if (restart) forgetResults(selected, options);
    execFileSync(process.execPath, ['tools/build.mjs'], { stdio: 'inherit' });
    await run(selected, options, steps);
    console.log(`This run took ${Math.round(process.uptime())} s.`);
  }
  const { lines, exitCode } = summarize(command.summarizesSelection ? selected : steps, options);
  console.log(['== summary', `not included: ${notIncluded}`, ...lines].join('\n'));
  process.exitCode = exitCode;
}
