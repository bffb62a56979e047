// Runs the plain suites on the planted bugs, without their setups.
import { join } from 'node:path';

import { buildSimulator, CACHE } from './build.mjs';
import { formatRow, formatSummary, openResults } from './results.mjs';
import { SUITES } from './sources.mjs';
import { distribute } from './suite-runner.mjs';
import { searchTimed } from './timed-search.mjs';

export async function measurePlanted(names, options) {
  const { checkout, seeds, range, mechanismChecks, workers, out, timed, survivors } = options;
  const bundle = await buildSimulator(checkout);
  const named = await selectBugs(bundle, names.length > 0 ? names : (survivors ?? SUITES));
  const bugs = named.filter(({ name }) => survivors?.includes(name) ?? true);
  if (!mechanismChecks && bugs.some(({ suite }) => !SUITES.includes(suite)))
    throw new Error(`--no-mechanism-checks applies only to ${SUITES.join(', ')}`);
  const results = openResults(
    out ?? join(CACHE, `planted-${bundle.hash}-${range}-${mechanismChecks}.jsonl`),
    { build: bundle.hash, seeds: range, mechanismChecks },
  );
  await distribute(bugs, bundle, workers, async ({ name, suite, bug }, runner) => {
    if (!results.find(name)) {
      const variant = { suite, bug, mechanismChecks };
      const row = timed
        ? await searchTimed(runner, runner, [variant], timed)
        : await searchSeeds(runner, variant, seeds);
      results.add({ name, ...row });
    }
    console.log(formatRow(results.find(name)));
  });
  console.log(formatSummary(bugs.map(({ name }) => results.find(name))));
}

async function searchSeeds(runner, variant, seeds) {
  const { suite } = variant;
  const row = await runner.search(seeds.map((seed) => ({ ...variant, seed })));
  if (row.seed !== undefined) await runner.runCorrect(suite, row.seed);
  if (row.goal !== undefined) {
    const tallies = [];
    for (const seed of seeds) tallies.push((await runner.runCorrect(suite, seed)).goals);
    await runner.requireGoals(tallies);
  }
  return row;
}

async function selectBugs(bundle, names) {
  const bugs = [];
  await distribute(bundle.suites, bundle, 1, async (suite, runner) => {
    const reply = await runner.call('listBugs', suite);
    if (reply.failure) throw new Error(`cannot load the suite ${suite}: ${reply.failure.error}`);
    bugs.push(...reply.map((bug) => ({ name: `${suite}/${bug}`, suite, bug })));
  });
  const matches = (bug, name) => Object.values(bug).includes(name);
  const unknown = names.find((name) => !bugs.some((bug) => matches(bug, name)));
  if (unknown !== undefined)
    throw new Error(`no suite or planted bug "${unknown}": see \`splitbrain list --bugs\``);
  return bugs.filter((bug) => names.some((name) => matches(bug, name)));
}
