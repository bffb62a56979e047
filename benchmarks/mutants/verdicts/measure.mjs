// Runs the tests, tier by tier, on a sample of mutants of the code that decides verdicts.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { CACHE } from '../build.mjs';
import { openResults } from '../results.mjs';
import { sampleMutants } from '../sample.mjs';
import { IGNORERS, listTestFiles, readVerdictSources, ROOT, TIERS } from './areas.mjs';
import { runTests } from './run-tests.mjs';

const SWITCH = new URL('switch.mjs', import.meta.url).href;
/** A mutant hangs if its tests take this many times as long as without it, after the start-up. */
const MAX_SLOWDOWN = 4;
const START_UP_MS = 45_000;

const hash = (value) =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);
const read = (file) => readFileSync(join(ROOT, file), 'utf8');

export async function measureVerdicts({ sampleSeed, count, until, only, longFiles, out }) {
  const sources = readVerdictSources();
  const overlay = join(CACHE, `verdicts-${hash([sources, sampleSeed, count])}`);
  const { population, sample } = await prepareSample(overlay, sources, sampleSeed, count);
  const quickFiles = listTestFiles('quick', { suites: [] });
  const settings = { sources: hash(sources), quickTests: hash(quickFiles.map(read)) };
  const file = out ?? join(overlay, `results-${settings.quickTests}.jsonl`);
  const results = openResults(file, { ...settings, sampleSeed, count, population });
  const reach = openResults(join(overlay, `reach-${settings.quickTests}.jsonl`), {});
  console.log(`Sampled ${sample.length} of ${population} mutants. Results go to ${file}.`);
  const listFiles = (tier, mutant) =>
    listTestFiles(tier, mutant).filter(
      (name) => tier !== 'long' || (longFiles?.some((part) => name.includes(part)) ?? true),
    );
  const listRows = ({ number }) => results.rows.filter((row) => row.number === number);
  const selected = sample.filter(({ number }) => only?.includes(String(number)) ?? true);
  for (const tier of TIERS.slice(0, TIERS.indexOf(until) + 1)) {
    const remaining = selected.filter((mutant) =>
      listRows(mutant).every((row) => row.tier !== tier && !isKilled(row)),
    );
    await recordReach(reach, overlay, [
      ...new Set(remaining.flatMap((mutant) => listFiles(tier, mutant))),
    ]);
    for (const mutant of remaining) {
      const { number, name } = mutant;
      const tried = await tryMutant(mutant, tier, listFiles(tier, mutant), reach, overlay);
      const row = { number, name, tier, ...tried };
      results.add(row);
      console.log(`${tier} ${row.outcome} ${number} ${name}`);
    }
  }
  const kills = TIERS.map((tier) => [
    tier,
    results.rows.filter((row) => row.tier === tier && isKilled(row)).length,
  ]);
  console.log(`Killed, of ${sample.length}: ${kills.map((pair) => pair.join(' ')).join(', ')}.`);
}

const isKilled = ({ outcome }) => outcome === 'failed' || outcome === 'hang';

/** Writes the instrumented files to `overlay`, so the checkout never contains a mutant. */
async function prepareSample(overlay, sources, seed, count) {
  const saved = join(overlay, 'sample.json');
  if (!existsSync(saved)) {
    const { population, sample, files } = await sampleMutants(
      sources,
      seed,
      count,
      undefined,
      IGNORERS,
    );
    for (const [file, code] of files) {
      const path = join(overlay, file);
      mkdirSync(dirname(path), { recursive: true });
      const head = `import { isMutantActive, setModuleLoading } from '${SWITCH}';`;
      writeFileSync(path, `${head} setModuleLoading(true); ${code}\nsetModuleLoading(false);\n`);
    }
    const numbered = sample.map((mutant, index) => ({ ...mutant, number: index + 1 }));
    writeFileSync(saved, JSON.stringify({ population, sample: numbered }));
  }
  return JSON.parse(readFileSync(saved, 'utf8'));
}

/** Runs the files without a mutant. One that fails there cannot count as killing any. */
async function recordReach(reach, overlay, files) {
  const missing = files.filter((file) => !reach.find(file));
  if (missing.length === 0) return;
  console.log(`Running ${missing.length} test files without a mutant.`);
  const { rows } = await runTests(missing, overlay);
  for (const row of rows) {
    reach.add(row);
    if (row.failure !== undefined) console.log(`Left out: ${row.name} fails in "${row.failure}".`);
  }
  if (rows.length < missing.length) throw new Error('vitest ended early without a mutant');
}

/**
 * Runs the files that reach the mutant, fastest first. A module is loaded once for all files, so a
 * mutant in its top-level code gets all its nearest files, and no others.
 */
async function tryMutant(mutant, tier, tierFiles, reach, overlay) {
  const isOnLoad =
    tier !== 'quick' && reach.rows.some((row) => row.reachedOnLoad?.includes(mutant.id));
  const candidates = tierFiles
    .map(reach.find)
    .filter((row) => row.failure === undefined && (isOnLoad || row.reached?.includes(mutant.id)))
    .sort((a, b) => a.ms - b.ms);
  if (candidates.length === 0) return { outcome: 'unreached' };
  const files = candidates.map(({ name }) => name);
  const timeoutMs = START_UP_MS + MAX_SLOWDOWN * candidates.reduce((sum, { ms }) => sum + ms, 0);
  const { code, rows } = await runTests(files, overlay, { mutant: mutant.id, timeoutMs });
  if (code === 0) return { outcome: 'survived', files: files.length };
  const failed = rows.find(({ failure }) => failure !== undefined);
  return {
    outcome: code === null ? 'hang' : 'failed',
    file: failed?.name ?? files[rows.length],
    test: failed?.failure,
  };
}
