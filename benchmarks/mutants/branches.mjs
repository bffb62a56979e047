// Lists the branches and functions of the implementation that no run of `fuzz core` takes.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { createInstrumenter } from 'istanbul-lib-instrument';

import { buildSimulator, CACHE } from './build.mjs';
import { openResults } from './results.mjs';
import { abbreviate, readSources, sliceSource, SUITES } from './sources.mjs';
import { distribute } from './suite-runner.mjs';

export async function listUntakenBranches({ checkout, seeds, range, workers, out }) {
  const instrumenter = createInstrumenter({ esModules: true, parserPlugins: ['typescript'] });
  const files = new Map();
  const branches = readSources(checkout).flatMap((source) => {
    files.set(source.file, instrumenter.instrumentSync(source.content, source.file));
    return listBranches(source, instrumenter.lastFileCoverage());
  });
  const bundle = await buildSimulator(checkout, files);
  const results = openResults(join(CACHE, `branches-${bundle.hash}-${range}.jsonl`), {});
  const remaining = SUITES.filter((suite) => !results.find(suite));
  await distribute(remaining, bundle, workers, async (suite, runner) => {
    for (const seed of seeds) await runner.runCorrect(suite, seed);
    const coverage = await runner.call('getCoverage');
    const isTaken = ({ file, getCount }) => file in coverage && getCount(coverage[file]) > 0;
    results.add({ name: suite, taken: branches.map(isTaken) });
  });
  const lines = branches
    .filter((_, index) => !results.rows.some(({ taken }) => taken[index]))
    .map(({ file, line, text }) => `${file}:${line} ${text}\n`);
  if (out === undefined) console.log(lines.join(''));
  else writeFileSync(out, lines.join(''));
  console.log(
    `Seeds ${range} never take ${lines.length} of ${branches.length} branches and functions.`,
  );
}

function listBranches({ file, content }, { branchMap, fnMap }) {
  const describe = (label, location, getCount) => ({
    file,
    line: location.start.line,
    text: `${label}: ${abbreviate(sliceSource(content, location, 1))}`,
    getCount,
  });
  return [
    ...Object.entries(fnMap).map(([id, { decl, loc }]) =>
      describe('never called', { start: decl.start, end: loc.end }, ({ f }) => f[id]),
    ),
    ...Object.entries(branchMap).flatMap(([id, { type, loc, locations }]) =>
      locations.map((location, arm) =>
        type === 'if'
          ? describe(`never ${arm === 0}`, loc, ({ b }) => b[id][arm])
          : describe('never evaluated', location, ({ b }) => b[id][arm]),
      ),
    ),
  ].sort((a, b) => a.line - b.line);
}
