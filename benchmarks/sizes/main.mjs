// Times the commands and library entries on a usual input, and on one ten times as large.
//
//   npm run bench -- sizes [BUILT_CHECKOUT] [--only REGEXP] [--restart]

import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

import { CASES } from './cases.mjs';
import { writeInputs } from './inputs.mjs';

const SIZES = [1, 10];
const PRELOAD = import.meta.resolve('./report-usage.mjs');

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string', default: '' }, restart: { type: 'boolean' } },
});
const checkout = resolve(positionals[0] ?? join(import.meta.dirname, '../..'));

// The names of the built files contain hashes, so a changed build starts a new table.
const build = hash('sha1', checkout + readdirSync(join(checkout, 'dist'), { recursive: true }));
const folder = join(tmpdir(), `splitbrain-sizes-${build.slice(0, 12)}`);
const stateFile = join(folder, 'results.json');
if (values.restart) rmSync(folder, { recursive: true, force: true });
const results = existsSync(stateFile) ? JSON.parse(readFileSync(stateFile, 'utf8')) : {};

function measure({ name, script, args, codes = [0] }, size) {
  const key = `${name}: ${args(size)}: ${size}`;
  if (key in results) return results[key];
  const cwd = join(folder, String(size));
  if (!existsSync(join(cwd, 'simulation'))) {
    rmSync(cwd, { recursive: true, force: true });
    mkdirSync(cwd, { recursive: true });
    writeInputs(checkout, cwd, size);
  }
  const { status, stderr, output } = spawnSync(
    process.execPath,
    ['--import', PRELOAD, script ?? join(checkout, 'bin/splitbrain.js'), ...args(size).split(' ')],
    // Other variables change the work: `CI`, for example, makes more seeds run twice.
    { cwd, env: { PATH: process.env.PATH }, stdio: ['ignore', 'ignore', 'pipe', 'pipe'] },
  );
  if (!codes.includes(status)) throw new Error(`${args(size)} exited with ${status}: ${stderr}`);
  results[key] = JSON.parse(output[3]);
  writeFileSync(stateFile, JSON.stringify(results));
  return results[key];
}

function formatRatios(one, other) {
  return ['cpuSeconds', 'peakMib'].map((key) => (one[key] / other[key]).toFixed(1)).join(', ');
}

function formatRow(row) {
  const base = CASES.find(({ name }) => name === row.base);
  // The base comes first, because it may write the input of this row.
  const bases = base && SIZES.map((size) => measure(base, size));
  const [usual, large] = SIZES.map((size) => measure(row, size));
  return [
    row.name,
    ...[usual, large].map((one) => `${one.cpuSeconds.toFixed(1)}, ${one.peakMib.toFixed(0)}`),
    formatRatios(large, usual),
    bases ? formatRatios(large, bases[1]) : '',
  ].join(' | ');
}

console.log('| Entry | Usual: CPU s, MiB | Large: CPU s, MiB | Large / usual | Large / its run |');
console.log('| --- | --- | --- | --- | --- |');
for (const row of CASES.filter(({ name }) => new RegExp(values.only).test(name))) {
  try {
    console.log(`| ${formatRow(row)} |`);
  } catch (error) {
    console.error(`${row.name}: ${error.message}`);
    process.exitCode = 1;
  }
}
