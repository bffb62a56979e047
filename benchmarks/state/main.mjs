// Compares the peak size of each table and log under the same load, for 30 s and for 300 s.
//
//   node benchmarks/state/main.mjs [SUITE...]

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { build } from 'rolldown';

import { SKIP_LAYER_INDEXES } from '../../tools/build/bundle.mjs';

const ROOT = join(import.meta.dirname, '../..');
const SHORT_SECONDS = 30;
const MAX_RATIO = 1.5;

/** A suite whose defaults keep records also runs with the settings that drop them. */
const CASES = [
  ['raft', {}],
  ['raft', { snapshotEvery: 50 }],
  ['redlock', {}],
  ['zookeeper', {}],
  ['2pc', {}],
  ['tcc', {}],
  ['tcc', { fenceRetention: '1800ms', messageLifetime: '1500ms' }],
];

const bundle = join(ROOT, 'node_modules/.cache/state-benchmark.mjs');
await build({
  ...SKIP_LAYER_INDEXES,
  input: join(import.meta.dirname, 'measure.ts'),
  platform: 'node',
  logLevel: 'silent',
  output: { file: bundle, keepNames: true, codeSplitting: false },
});
const { measurePeaks } = await import(pathToFileURL(bundle));

const selected = process.argv.slice(2);
for (const [suite, config] of CASES) {
  if (selected.length > 0 && !selected.includes(suite)) continue;
  const file = join(ROOT, `scenarios/core/${suite}.yaml`);
  const [short, long] = [1, 10].map((factor) => measurePeaks(file, config, factor * SHORT_SECONDS));
  console.log(`${suite} ${JSON.stringify(config)}${long.size === 0 ? ': NO TABLES' : ''}`);
  if (long.size === 0) process.exitCode = 1;
  for (const [name, { size, keptBecause }] of long) {
    const before = short.get(name)?.size ?? 0;
    const ratio = size / Math.max(1, before);
    // A longer run meets rarer overlaps, so a peak of 1 may become 2.
    const grows = ratio > MAX_RATIO && size > before + 1;
    if (grows && keptBecause === undefined) process.exitCode = 1;
    const figures = [before, size, ratio.toFixed(2)].map((value) => String(value).padStart(7));
    const note = grows ? `  ${keptBecause ?? 'GROWS'}` : '';
    console.log(`  ${name.padEnd(32)}${figures.join('')}${note}`);
  }
}
