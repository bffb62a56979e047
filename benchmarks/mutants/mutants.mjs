// Runs the plain suites on a sample of mechanical mutants.
import { join } from 'node:path';

import { buildSimulator, CACHE } from './build.mjs';
import { formatRow, formatSummary, openResults, requireSurvivors } from './results.mjs';
import { sampleMutants } from './sample.mjs';
import { readSources } from './sources.mjs';
import { distribute, SuiteRunner } from './suite-runner.mjs';
import { searchTimed } from './timed-search.mjs';

export async function measureMutants(options) {
  const { checkout, sampleSeed, count, seeds, range, workers, out, timed, survivors } = options;
  const { population, sample, files } = await sampleMutants(
    readSources(checkout),
    sampleSeed,
    count,
    survivors,
  );
  requireSurvivors(survivors, sample);
  const bundle = await buildSimulator(checkout, files);
  const results = openResults(out ?? join(CACHE, `mutants-${bundle.hash}-${range}.jsonl`), {
    build: bundle.hash,
    seeds: range,
    ...(survivors === undefined && { sampleSeed }),
    count: sample.length,
    population,
  });
  console.log(`Sampled ${sample.length} of ${population} mutants.`);
  const remaining = sample.filter(({ name }) => !results.find(name));
  const reach = timed ? null : await recordReach(remaining, bundle, options);
  await distribute(remaining, bundle, workers, async (mutant, control) => {
    // A mutant can damage the state of a module, so each gets a new process.
    const runner = new SuiteRunner(bundle, mutant.id);
    const variants = mutant.suites.map((suite) => ({ suite }));
    const search = timed
      ? searchTimed(runner, control, variants, timed)
      : searchReachingSeeds(runner, mutant, reach, seeds);
    const row = { name: mutant.name, ...(await search) };
    runner.close();
    results.add(row);
    console.log(formatRow(row));
  });
  console.log(formatSummary(results.rows));
}

async function searchReachingSeeds(runner, { id, suites }, reach, seeds) {
  const requests = seeds.flatMap((seed, index) =>
    suites
      .filter((suite) => reach.find(suite).reached[index].includes(id))
      .map((suite) => ({ suite, seed })),
  );
  const otherGoals = suites.flatMap((suite) => {
    const { goals, reached } = reach.find(suite);
    return goals.filter((_, index) => !reached[index].includes(id));
  });
  const row = await runner.search(requests, otherGoals);
  return requests.length === 0 ? { ...row, outcome: 'unreached' } : row;
}

/** Runs are deterministic, so a seed that does not reach a mutant passes with that mutant too. */
async function recordReach(mutants, bundle, { seeds, range, workers }) {
  const reach = openResults(join(CACHE, `reach-${bundle.hash}-${range}.jsonl`), {});
  const needed = new Set(mutants.flatMap(({ suites }) => suites));
  for (const suite of [...needed].filter((name) => !reach.find(name))) {
    const [reached, goals] = [[], []];
    await distribute([...seeds.entries()], bundle, workers, async ([index, seed], runner) => {
      ({ reached: reached[index], goals: goals[index] } = await runner.runCorrect(suite, seed));
    });
    await distribute([goals], bundle, 1, (tallies, runner) => runner.requireGoals(tallies));
    reach.add({ name: suite, reached, goals });
    console.log(`${suite} passes seeds ${range} without a mutant.`);
  }
  return reach;
}
