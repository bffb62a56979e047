// `npm run bench -- bugs`. See benchmarks/bugs/README.md.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';

import { BENCHMARKS, DEFAULT_CACHE, listBugNames, readBug } from './bugs.mjs';
import {
  checkSchedule,
  findBug,
  fuzzFixed,
  measureExplanation,
  prepareProjects,
} from './measure.mjs';
import { formatExplanationSummary, formatResult, formatSummary, summarize } from './report.mjs';

const atLeast = (minimum) => (text) => {
  if (!/^\d+$/.test(text) || Number(text) < minimum)
    throw new InvalidArgumentError(`Expected a whole number of at least ${minimum}.`);
  return Number(text);
};

const SEARCHING = ['profiles', 'runs', 'fixedRuns'];
const MEASURING = [...SEARCHING, 'json', 'explanations'];

const program = new Command('npm run bench -- bugs')
  .description('Measures how soon `splitbrain fuzz` finds publicly reported bugs.')
  .argument('[names...]', 'bugs, or the beginnings of their names (default: all)')
  .option('--profiles <names>', 'fault profiles, separated by commas', 'auto,default')
  .option('--runs <n>', 'runs after which a bug counts as not found', atLeast(1), 100)
  .option('--fixed-runs <n>', 'runs of each fixed version; 0 skips them', atLeast(0), 30)
  .option('--jobs <n>', 'bugs to measure at the same time', atLeast(1), availableParallelism())
  .option('--json <file>', 'also write the results to this file')
  .addOption(
    new Option(
      '--explanations <file>',
      'only repeat the found runs of an earlier --json file, and measure their explanations',
    ).conflicts(SEARCHING),
  )
  .addOption(
    new Option('--cache <folder>', 'where packages are installed')
      .env('BENCH_CACHE')
      .default(DEFAULT_CACHE, 'benchmarks/.cache'),
  )
  .addOption(
    new Option('--check', 'only verify that each scripted schedule shows its bug').conflicts(
      MEASURING,
    ),
  )
  .addOption(
    new Option('--prepare', 'only set up the projects and print their folders').conflicts([
      ...MEASURING,
      'check',
    ]),
  )
  .parse();
const options = program.opts();

function selectBugs(names, prefixes) {
  const unknown = prefixes.find((prefix) => !names.some((name) => name.startsWith(prefix)));
  if (unknown !== undefined)
    program.error(`error: no bug is named ${unknown}. The bugs are: ${names.join(', ')}`);
  try {
    return names
      .filter((name) => prefixes.length === 0 || prefixes.some((prefix) => name.startsWith(prefix)))
      .map(readBug);
  } catch (error) {
    return program.error(`error: ${error.message}`);
  }
}

/** Calls `action(bug, projects)` for each bug, `--jobs` at a time. An error ends only that bug. */
async function forEachBug(
  names,
  action,
  onError = (bug, error) => console.log(`${bug.name}: error: ${error.message}`),
) {
  const queue = selectBugs(names, program.args);
  const work = async () => {
    for (let bug; (bug = queue.shift());)
      try {
        await action(bug, await prepareProjects(bug, resolve(options.cache)));
      } catch (error) {
        process.exitCode = 1;
        onError(bug, error);
      }
  };
  await Promise.all(Array.from({ length: options.jobs }, work));
}

async function check(bug, projects) {
  const problems = await checkSchedule(bug, projects);
  if (problems.length > 0) process.exitCode = 1;
  console.log(`${bug.name}: ${problems.join('\n  ') || 'ok'}`);
}

/** Prints and saves `measureOne(bug, projects, profile)` for each bug and profile. */
async function collectResults({ names, profiles, runs, fixedRuns }, measureOne, getFallback) {
  const results = [];
  const add = (result) => {
    if (result === undefined) return;
    results.push(result);
    console.log(formatResult(result));
    if (options.json === undefined) return;
    const sorted = results.toSorted((a, b) => a.bug.localeCompare(b.bug));
    writeFileSync(
      options.json,
      `${JSON.stringify({ runs, fixedRuns, summary: summarizeAll(), results: sorted }, null, 2)}\n`,
    );
  };
  const summarizeAll = () =>
    profiles.map((name) =>
      summarize(
        name,
        results.filter(({ profile }) => profile === name),
      ),
    );
  await forEachBug(
    names,
    async (bug, projects) => {
      for (const profile of profiles) add(await measureOne(bug, projects, profile));
    },
    // A bug that could not be measured counts as not found, unless it was found earlier.
    ({ name }, { message }) => {
      const measured = results.filter(({ bug }) => bug === name).length;
      for (const profile of profiles.slice(measured))
        add({ bug: name, profile, found: null, ...getFallback?.(name, profile), error: message });
    },
  );
  console.log('');
  for (const summary of summarizeAll()) {
    console.log(formatSummary(summary, { runs, fixedRuns }));
    if (summary.found > 0) console.log(formatExplanationSummary(summary));
  }
}

function measure() {
  const { runs, fixedRuns } = options;
  const profiles = options.profiles.split(',');
  const settings = { names: listBugNames(), profiles, runs, fixedRuns };
  return collectResults(settings, async (bug, projects, profile) => {
    const search = await findBug(bug, projects, profile, runs);
    return {
      bug: bug.name,
      profile,
      ...search,
      explanation: await measureExplanation(bug, projects, profile, search.found),
      fixed: await fuzzFixed(bug, projects, profile, fixedRuns),
    };
  });
}

function readResults(file) {
  if (options.json !== undefined && resolve(options.json) === resolve(file))
    program.error('error: --json would overwrite the earlier results. Name another file.');
  try {
    const { runs, fixedRuns, results } = JSON.parse(readFileSync(file, 'utf8'));
    if (!Array.isArray(results)) throw new Error('it was not written by --json');
    const listDistinct = (key) => [...new Set(results.map((result) => result[key]))];
    return {
      names: listDistinct('bug'),
      profiles: listDistinct('profile'),
      runs,
      fixedRuns,
      results,
    };
  } catch (error) {
    return program.error(`error: cannot read ${file}: ${error.message}`);
  }
}

/** Replaces the explanations of earlier results, and keeps everything else. */
function remeasureExplanations({ results, ...settings }) {
  const findEarlier = (name, profile) =>
    results.find((result) => result.bug === name && result.profile === profile);
  return collectResults(
    settings,
    async (bug, projects, profile) => {
      const earlier = findEarlier(bug.name, profile);
      if (!earlier?.found) return earlier;
      const explanation = await measureExplanation(bug, projects, profile, earlier.found);
      return { ...earlier, explanation, error: undefined };
    },
    (name, profile) => ({ ...findEarlier(name, profile), explanation: null }),
  );
}

if (!existsSync(join(BENCHMARKS, '..', 'dist')))
  program.error('error: splitbrain is not built. Run `npm run build` first.');
if (options.prepare)
  await forEachBug(listBugNames(), (bug, { buggy, fixed }) =>
    console.log(`${bug.name}\n  buggy: ${buggy}\n  fixed: ${fixed ?? 'none'}`),
  );
else if (options.check) await forEachBug(listBugNames(), check);
else if (options.explanations !== undefined)
  await remeasureExplanations(readResults(options.explanations));
else if (existsSync('/proc/self/stat')) await measure();
else program.error('error: measuring CPU time needs /proc. Run the benchmark on Linux.');
