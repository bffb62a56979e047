// Measures whether `corpus verify` tells a fix from a change of timing. See README.md.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';

import { buildSimulator, CACHE } from '../mutants/build.mjs';
import { openResults } from '../mutants/results.mjs';
import { STORE_SUITES, SUITES } from '../mutants/sources.mjs';
import { TIMING_CHANGES } from './timing-changes.mjs';

const CHECKOUT = join(import.meta.dirname, '../..');
const RESULTS = join(import.meta.dirname, '../mutants/results');
const MAX_SEEDS = 300;
const SHRINK_LIMITS = { maxRuns: 300, maxEvents: 200_000 };

const { values: options, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '30' },
    out: { type: 'string' },
  },
});
const bundle = await buildSimulator(
  CHECKOUT,
  new Map(),
  `export { recordExpectation, shrink, toSnapshot } from './search/index.ts';
   export { verifyEntry } from './search/corpus/verify.ts';`,
);
const simulator = await import(pathToFileURL(bundle.path));
const results = openResults(options.out ?? join(CACHE, `timing-${bundle.hash}.jsonl`), {
  build: bundle.hash,
});

const rows = [];
for (const bug of drawBugs()) {
  if (rows.length >= Number(options.count)) break;
  if (!results.find(bug.name)) results.add({ name: bug.name, ...measure(bug) });
  const row = results.find(bug.name);
  console.log(formatRow(row));
  if (row.seed !== undefined) rows.push(row);
}
const changed = rows.flatMap((row) => Object.values(row.changed));
console.log(`\nUnchanged: ${summarize(rows.map((row) => row.unchanged))}`);
console.log(`Timing changed: ${summarize(changed)}`);
console.log(
  `  the saved run alone missed ${changed.filter(({ kind }) => kind !== 'saved').length}`,
);
console.log(`Bug removed: ${summarize(rows.map((row) => row.removed))}`);

/** Shuffles the bugs that a core suite has found. */
function drawBugs() {
  const rank = ({ name }) => createHash('sha256').update(`${options.seed}/${name}`).digest('hex');
  return readdirSync(RESULTS)
    .filter((file) => file.includes('planted'))
    .flatMap((file) => readFileSync(join(RESULTS, file), 'utf8').trim().split('\n'))
    .map((line) => JSON.parse(line))
    .filter(
      ({ outcome, suite }) =>
        outcome === 'violation' && [...SUITES, ...STORE_SUITES].includes(suite),
    )
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .sort((a, b) => (rank(a) < rank(b) ? -1 : 1));
}

function measure({ name, suite, seed: knownSeed }) {
  const correct = simulator.readSubject(simulator.SUITE_TEXTS[suite], suite);
  const buggy = { ...correct, document: { ...correct.document, bug: name.split('/')[1] } };
  const found = findFailure(buggy, knownSeed);
  if (found === undefined) return {};
  const { document, original } = simulator.shrink({
    ...found,
    limits: SHRINK_LIMITS,
    explain: false,
  });
  const saved = { ...buggy, document };
  const source = { scenario: suite, settings: simulator.toSnapshot(buggy.document) };
  const entry = simulator.recordExpectation(saved, found.seed, 'holds', '', { source, original });
  const verifyChanged = (change) => {
    const protocol = saved.protocols[document.protocol];
    const wrap = (create) => (context) => change(context.env, () => create(context));
    const { createServer, createClient } = protocol;
    const edited = {
      ...protocol,
      createServer: wrap(createServer),
      createClient: wrap(createClient),
    };
    return verify({ ...saved, protocols: { [document.protocol]: edited } }, entry);
  };
  return {
    seed: found.seed,
    unchanged: verify(saved, entry),
    changed: Object.fromEntries(
      Object.entries(TIMING_CHANGES).map(([key, change]) => [key, verifyChanged(change)]),
    ),
    removed: verify(saved, entry, { sourceSettings: simulator.toSnapshot(correct.document) }),
  };
}

function findFailure(suite, knownSeed) {
  const seeds = [knownSeed, ...Array.from({ length: MAX_SEEDS }, (_, index) => index + 1)];
  for (const seed of seeds.map(String)) {
    const subject = {
      ...suite,
      document: simulator.generateDocument(suite, seed, simulator.DEFAULT_PLAN),
    };
    const result = simulator.runScenario(simulator.compileDocument(subject), {
      seed,
      verdictsOnly: true,
    });
    if (simulator.listFailures(result).some(({ violated }) => violated)) return { subject, seed };
  }
  return undefined;
}

function verify(subject, entry, verifyOptions) {
  const start = process.cpuUsage();
  const { status, sentence, tried, failing } = simulator.verifyEntry(subject, entry, verifyOptions);
  const { user, system } = process.cpuUsage(start);
  const runs = Object.values(tried).reduce((sum, count) => sum + count);
  return { status, sentence, kind: failing?.kind, runs, cpuMs: Math.round((user + system) / 1000) };
}

function formatRow({ name, seed, changed, removed }) {
  if (seed === undefined) return `${name}: not found in ${MAX_SEEDS} seeds, so it is replaced`;
  const parts = Object.entries({ ...changed, removed }).map(
    ([key, { status, runs }]) => `${key} ${status} (${runs})`,
  );
  return `${name} seed ${seed}: ${parts.join(', ')}`;
}

function summarize(verdicts) {
  const count = (wanted) => verdicts.filter(({ status }) => status === wanted).length;
  const statuses = [...new Set(['fixed', ...verdicts.map(({ status }) => status)])];
  const timesMs = verdicts.map(({ cpuMs }) => cpuMs).sort((a, b) => a - b);
  return `${statuses.map((status) => `${count(status)} ${status}`).join(', ')}; CPU median ${timesMs[timesMs.length >> 1]} ms, maximum ${timesMs.at(-1)} ms`;
}
