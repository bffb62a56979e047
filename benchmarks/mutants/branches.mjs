// Lists the branches and functions of the implementation that no run of the suites takes, and
// compares them with the reasons in untaken-branches.yaml.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { createInstrumenter } from 'istanbul-lib-instrument';
import { parse } from 'yaml';

import { listBranches, selectUntaken } from './branch-list.mjs';
import { compareReasons } from './branch-reasons.mjs';
import { buildSimulator, CACHE } from './build.mjs';
import { openResults } from './results.mjs';
import { readSources, SUITES } from './sources.mjs';
import { distribute } from './suite-runner.mjs';

const REASONS = 'benchmarks/mutants/untaken-branches.yaml';
const EXPORTS = `export { isFollowedBySample } from './search/campaign/small-run-batches.ts';`;

export async function listUntakenBranches({ checkout, seeds, range, batches, workers, out }) {
  const instrumenter = createInstrumenter({ esModules: true, parserPlugins: ['typescript'] });
  const files = new Map();
  const branches = readSources(checkout).flatMap((source) => {
    files.set(source.file, instrumenter.instrumentSync(source.content, source.file));
    return listBranches(source, instrumenter.lastFileCoverage());
  });
  const bundle = await buildSimulator(checkout, files, EXPORTS);
  const results = openResults(join(CACHE, `branches-${bundle.hash}-${range}-${batches}.jsonl`), {});
  const remaining = SUITES.filter((suite) => !results.find(suite));
  await distribute(remaining, bundle, workers, async (suite, runner) => {
    const takeCounts = () => runner.call('takeCoverage');
    const failures = [];
    const run = async (method, seed) => {
      const reply = await runner.call(method, { suite, seed });
      if (reply.failure !== undefined)
        failures.push({ seed: reply.seed ?? seed, ...reply.failure });
    };
    for (const seed of seeds) await run('run', seed);
    const random = await takeCounts();
    for (const seed of seeds) await run('runSample', seed);
    const sampled = await takeCounts();
    for (let batch = 1; batch <= batches; batch += 1) await run('runSingleFaults', batch);
    results.add({ name: suite, failures, random, sampled, enumerated: await takeCounts() });
  });
  const findUntaken = (...stages) => {
    const coverages = results.rows.flatMap((row) => stages.map((stage) => row[stage]));
    return branches.filter(
      ({ file, getCount }) => !coverages.some((one) => file in one && getCount(one[file]) > 0),
    );
  };
  const untaken = findUntaken('random', 'sampled', 'enumerated');
  const listed = selectUntaken(untaken);
  const reasons = parse(readFileSync(join(import.meta.dirname, '../..', REASONS), 'utf8'));
  const { unexplained, stale, counts } = compareReasons(listed, reasons);
  const format = ({ file, line, key }) => `${file}:${line} ${key}\n`;
  if (out !== undefined) writeFileSync(out, listed.map(format).join(''));
  for (const branch of unexplained) process.stdout.write(`No reason: ${format(branch)}`);
  for (const { file, key } of stale) console.log(`Stale reason: ${file} ${key}`);
  console.log(
    [
      `Of ${branches.length} branches and functions, seeds ${range} never take ${findUntaken('random').length}.`,
      `Their sampled small runs leave ${findUntaken('random', 'sampled').length}, and ${batches} batches of single faults leave ${untaken.length}.`,
      `Without those inside another, ${listed.length} remain: ${Object.entries(counts)
        .map(([kind, count]) => `${count} ${kind}, `)
        .join('')}${unexplained.length} without a reason.`,
    ].join('\n'),
  );
  if (unexplained.length > 0)
    console.log(`Make a suite reach each of those, delete it, or give the reason in ${REASONS}.`);
  for (const { name, failures = [] } of results.rows)
    for (const { seed, outcome, property = outcome } of failures) {
      console.log(`The unchanged code fails (${property}): splitbrain run ${name} --seed ${seed}`);
      process.exitCode = 1;
    }
  if (unexplained.length > 0) process.exitCode = 1;
}
