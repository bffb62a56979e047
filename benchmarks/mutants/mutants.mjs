// Runs the plain suites on a sample of mechanical mutants.
import { join } from 'node:path';

import { buildSimulator, CACHE } from './build.mjs';
import { formatRow, formatSummary, openResults } from './results.mjs';
import { sampleMutants } from './sample.mjs';
import { readSources } from './sources.mjs';
import { distribute, SuiteRunner } from './suite-runner.mjs';

export async function measureMutants(options) {
  const { checkout, sampleSeed, count, seeds, range, workers, out } = options;
  const { population, sample, files } = await sampleMutants(
    readSources(checkout),
    sampleSeed,
    count,
  );
  const bundle = await buildSimulator(checkout, files);
  const results = openResults(out ?? join(CACHE, `mutants-${bundle.hash}-${range}.jsonl`), {
    build: bundle.hash,
    seeds: range,
    sampleSeed,
    count,
    population,
  });
  console.log(`Sampled ${sample.length} of ${population} mutants.`);
  const remaining = sample.filter(({ name }) => !results.find(name));
  const reach = await recordReach(remaining, bundle, options);
  await distribute(remaining, bundle, workers, async ({ id, name, suites }) => {
    const requests = seeds.flatMap((seed, index) =>
      suites
        .filter((suite) => reach.find(suite).reached[index].includes(id))
        .map((suite) => ({ suite, seed })),
    );
    const otherGoals = suites.flatMap((suite) => {
      const { goals, reached } = reach.find(suite);
      return goals.filter((_, index) => !reached[index].includes(id));
    });
    // A mutant can damage the state of a module, so each gets a new process.
    const runner = new SuiteRunner(bundle, id);
    const row = { name, ...(await runner.search(requests, otherGoals)) };
    runner.close();
    if (requests.length === 0) row.outcome = 'unreached';
    results.add(row);
    console.log(formatRow(row));
  });
  console.log(formatSummary(results.rows));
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
