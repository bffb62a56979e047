// Measures which bugs the standard suites find. See README.md.
import { execSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';

import { InvalidArgumentError, Option, program } from 'commander';

import { measurePlanted } from './planted.mjs';
import { compareResults, readResults, readSurvivors } from './results.mjs';

const HERE = import.meta.dirname;
const STRATEGIES = ['random', 'systematic'];
const DEFAULT_CPU_SECONDS = 30;

function parseCount(text) {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a positive integer.');
  return Number(text);
}

function addMeasurement(name, defaultSeeds) {
  return program
    .command(name, { isDefault: name === 'sample' })
    .option('--checkout <folder>', 'the checkout to measure', join(HERE, '../..'))
    .option('--first-seed <n>', 'the first seed of each suite', parseCount, 1)
    .option('--seeds <n>', 'the number of seeds of each suite', parseCount, defaultSeeds)
    .option('--workers <n>', 'the number of processes', parseCount, 1)
    .option('--out <file>', 'the result file');
}

function addSearch(name, defaultSeeds) {
  const command = addMeasurement(name, defaultSeeds);
  for (const option of [
    new Option('--strategy <name>', 'the strategy of a timed search').choices(STRATEGIES),
    new Option('--cpu-seconds <n>', 'its budget for each bug').argParser(parseCount),
    new Option('--survivors-of <file>', 'search only for what this result file did not find'),
  ])
    command.addOption(option.conflicts('seeds'));
  return command;
}

function resolveOptions({
  checkout,
  firstSeed,
  seeds,
  strategy,
  cpuSeconds,
  survivorsOf,
  ...options
}) {
  const common = { ...options, checkout: realpathSync(checkout) };
  if ((strategy ?? cpuSeconds ?? survivorsOf) === undefined)
    return {
      ...common,
      seeds: Array.from({ length: seeds }, (_, index) => firstSeed + index),
      range: `${firstSeed}..${firstSeed + seeds - 1}`,
    };
  const timed = {
    strategy: strategy ?? 'random',
    cpuSeconds: cpuSeconds ?? DEFAULT_CPU_SECONDS,
    firstSeed,
  };
  const range = `${timed.strategy}-${firstSeed}..${timed.cpuSeconds}s`;
  return { ...common, timed, range, survivors: readSurvivors(survivorsOf) };
}

function installInstrumenters() {
  if (!existsSync(join(HERE, 'node_modules')))
    execSync('npm ci --ignore-scripts --no-audit --no-fund', { cwd: HERE, stdio: 'inherit' });
}

addSearch('sample', 1000)
  .description('run the suites on a sample of mechanical mutants')
  .option('--sample-seed <text>', 'the seed that selects the sample', '1')
  .option('--count <n>', 'the size of the sample', parseCount, 100)
  .action(async (options) => {
    installInstrumenters();
    const { measureMutants } = await import('./mutants.mjs');
    await measureMutants(resolveOptions(options));
  });
addSearch('planted', 300)
  .description('run the suites on the planted bugs, without their setups')
  .argument('[names...]', 'suites, bugs or suite/bug (default: all)')
  .option('--no-mechanism-checks', 'check each bug as a rule that a user has changed')
  .action((names, options) => measurePlanted(names, resolveOptions(options)));
addMeasurement('branches', 1000)
  .description('list the branches that the suites never take, and that lack a reason')
  .option('--batches <n>', 'the number of batches of single faults for each suite', parseCount, 150)
  .action(async (options) => {
    installInstrumenters();
    const { listUntakenBranches } = await import('./branches.mjs');
    await listUntakenBranches(resolveOptions(options));
  });
program
  .command('compare <before> <after>')
  .description('list the bugs that only one of two result files found')
  .action((before, after) => {
    console.log(compareResults(readResults(before).rows, readResults(after).rows));
  });

await program.parseAsync().catch((error) => program.error(`error: ${error.message}`));
