// Compares trace hashes across the supported Node.js major versions. It
// installs them from conda-forge into a temporary folder, unless binaries are given as arguments or
// in SPLITBRAIN_TEST_NODES. Exits with code 1 on a mismatch, and 69 if a binary is missing.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import {
  installProgram,
  listOtherReleases,
  NoBinaryError,
  readGivenBinaries,
} from './node-binaries.mjs';

const RUNS = [
  ['default-faults', '1'],
  ['default-faults', '2'],
  ['default-faults', '9007199254740993'],
  ['default-faults', 'a seed in words'],
  ['figure8', '1'],
  ['leader-read-local', '1'],
  ['power-loss-majority', '1'],
  ['one-way-partition', '1'],
  ['four-node-split-vote', '1'],
  ['two-cinemas-last-ticket', '1'],
];
const UNAVAILABLE = 69;

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');
const cli = join(root, 'bin/splitbrain.js');
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-nodes-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));

const versionOf = (binary) => execFileSync(binary, ['--version'], { encoding: 'utf8' }).trim();

/** Returns the trace hash and event count of a run, or an error message. */
function runOn(binary, scenario, seed) {
  const run = spawnSync(binary, [cli, 'run', scenario, '--json', '--no-files', '--seed', seed], {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  try {
    const { hash, events } = JSON.parse(run.stdout).runs[0];
    return `${hash} ${events}`;
  } catch {
    return `no result (exit ${run.status}): ${run.stderr.trim().split('\n')[0] ?? ''}`;
  }
}

function main() {
  if (!existsSync(join(root, 'dist'))) {
    console.error("dist/ is missing: run 'npm run build' first.");
    return UNAVAILABLE;
  }
  const nodes = [{ name: `${process.version} (this)`, binary: process.execPath }];
  const missing = [];
  const given = readGivenBinaries();
  for (const binary of given ?? []) nodes.push({ name: versionOf(binary), binary });
  for (const version of given === null ? listOtherReleases() : []) {
    try {
      const binary = installProgram(folder, `nodejs=${version}`, 'node');
      nodes.push({ name: versionOf(binary), binary });
    } catch (error) {
      if (!(error instanceof NoBinaryError)) throw error;
      missing.push(error.message);
    }
  }
  for (const message of missing) console.error(message);
  if (nodes.length === 1) {
    console.log(`0 passed, ${missing.length} failed`);
    return UNAVAILABLE;
  }

  const rows = [['scenario', 'seed', 'hash', 'events', ...nodes.map(({ name }) => name)]];
  const problems = [];
  let passed = 0;
  for (const [scenario, seed] of RUNS) {
    const [first, ...others] = nodes.map(({ binary }) => runOn(binary, scenario, seed));
    const ran = /^[0-9a-f]{16} \d+$/.test(first);
    const same = others.map((result) => ran && result === first);
    const [hash, events] = ran ? first.split(' ') : ['-', '-'];
    rows.push([
      scenario,
      seed,
      hash,
      events,
      ran ? 'ran' : 'NONE',
      ...same.map((yes) => (yes ? 'same' : 'OTHER')),
    ]);
    if (!ran) problems.push(`${scenario} --seed '${seed}' on ${nodes[0].name}: ${first}`);
    same.forEach((yes, index) => {
      if (yes) passed += 1;
      else
        problems.push(
          `${scenario} --seed '${seed}' on ${nodes[index + 1].name}: expected ${first}, got ${others[index]}`,
        );
    });
  }
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  for (const row of rows)
    console.log(
      row
        .map((cell, column) => cell.padEnd(widths[column]))
        .join('  ')
        .trimEnd(),
    );
  for (const problem of problems) console.log(`not the same: ${problem}`);
  const failed = problems.length + missing.length;
  console.log(`${passed} passed, ${failed} failed`);
  if (problems.length > 0) return 1;
  return missing.length > 0 ? UNAVAILABLE : 0;
}

process.exitCode = main();
