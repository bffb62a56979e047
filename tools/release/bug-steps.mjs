// One step for each public bug in benchmarks/bugs.
import { writeFileSync } from 'node:fs';

import { DEFAULT_CACHE, listBugNames, readBug, readFinds } from '../../benchmarks/runner/bugs.mjs';
import { findBugAgain, fuzzFixed, prepareProjects } from '../../benchmarks/runner/measure.mjs';

const PROFILE = 'auto';
const SEARCH_RUNS = 100;
const FIXED_RUNS = 4;
/** The first runs may lack the fault that a check needs. */
const MORE_FIXED_RUNS = 20;

export function listBugSteps() {
  const finds = readFinds();
  return listBugNames().map((name) => ({
    name: `bugs/${name}`,
    async run(log) {
      const known = finds[name];
      if (known === undefined) throw new Error('add the bug to benchmarks/bugs/finds.json');
      const bug = readBug(name);
      const projects = await prepareProjects(bug, process.env.BENCH_CACHE ?? DEFAULT_CACHE);
      const result = {
        failingRun: known && (await findBugAgain(bug, projects, PROFILE, SEARCH_RUNS, known)),
        fixed: await fuzzFixed(bug, projects, PROFILE, FIXED_RUNS),
      };
      if (result.fixed?.inconclusive === FIXED_RUNS)
        result.fixed = await fuzzFixed(bug, projects, PROFILE, MORE_FIXED_RUNS);
      writeFileSync(log, JSON.stringify(result, null, 2));
      return checkBug(known, result);
    },
  }));
}

/** A failure of the fixed release may be a false alarm, until the manifest traces it to a cause. */
export function checkBug(known, { failingRun, fixed }) {
  if (known !== null && failingRun === null)
    throw new Error(`the bug is no longer found: no run violated ${known.property}`);
  const { failures = [], errors = 0, divergences = 0 } = fixed ?? {};
  const untraced = failures.find(({ explanation }) => explanation === null);
  if (untraced !== undefined)
    throw new Error(
      `trace this failure of the fixed release, in seed ${untraced.run}: ${untraced.sentence}`,
    );
  if (errors + divergences > 0)
    throw new Error(
      `the fixed release could not be checked: ${JSON.stringify({ errors, divergences })}`,
    );
  if (fixed !== null && !isConclusive(fixed))
    return {
      status: 'inconclusive',
      notes: [`${fixed.runs} runs of the fixed release gave no verdict`, ...fixed.reasons],
    };
  if (known === null) return { status: 'missed', notes: ['known miss, not searched'] };
  return { notes: failingRun === known.run ? [] : [`set its run in finds.json to ${failingRun}`] };
}

/** A traced failure makes the verdict `violated`, which would hide inconclusive runs. */
function isConclusive({ verdict, runs, inconclusive, failures }) {
  return runs > 0 && inconclusive === 0 && (verdict === 'passed' || failures.length > 0);
}
