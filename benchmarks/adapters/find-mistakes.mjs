// Gives the default search 45 CPU seconds for each mistake in mistakes.mjs. Needs a POSIX shell.
// Usage: node benchmarks/adapters/find-mistakes.mjs FIRST_SEED [mistake ...]
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

import { MISTAKES } from './mistakes.mjs';

const CPU_SECONDS = 45;
const BIN = resolve('bin/splitbrain.js');
const FLAGS = '-j 0 --bail --no-shrink --no-state --no-files --verify-determinism 0 --json';
const PRINT_CPU = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.cpuUsage())))`;

/** Returns the campaign's tally and CPU time, or null if the time ran out. */
function fuzz(folder, seeds) {
  const command = [process.execPath, '--import', PRINT_CPU, BIN, 'fuzz', 'simulation.mjs'];
  const { signal, stdout, stderr } = spawnSync(
    'sh',
    ['-c', `ulimit -t ${CPU_SECONDS}; exec "$@" ${FLAGS}`, 'sh', ...command, '--seeds', seeds],
    { cwd: folder, encoding: 'utf8' },
  );
  if (signal !== null) return null;
  const { user, system } = JSON.parse(stderr.trim().split('\n').at(-1));
  return { tally: JSON.parse(stdout).tally, cpuSeconds: Math.round((user + system) / 1e6) };
}

function search({ template, file, before, after }, firstSeed) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'mistake-'));
  try {
    fs.mkdirSync(join(folder, 'node_modules'));
    fs.symlinkSync(resolve('.'), join(folder, 'node_modules/splitbrain'));
    if (template === 'log') fs.cpSync('examples/own-raft', folder, { recursive: true });
    fs.cpSync(`templates/adapters/${template}`, folder, { recursive: true });
    const correct = fs.readFileSync(join(folder, file), 'utf8');
    if (!correct.includes(before)) throw new Error(`${file} does not contain: ${before}`);
    const mistaken = correct.replace(before, () => after);
    fs.writeFileSync(join(folder, file), mistaken);
    const result = fuzz(folder, `${firstSeed}..${firstSeed + 9999}`);
    if (result === null || result.tally.failed === 0) return { found: false };

    // A find counts only if the correct code passes that run.
    const { runs, buckets } = result.tally;
    const seed = firstSeed + runs - 1;
    fs.writeFileSync(join(folder, file), correct);
    const found = fuzz(folder, `${seed}..${seed}`).tally.failed === 0;
    return { found, seed, cpuSeconds: result.cpuSeconds, failure: Object.keys(buckets)[0] };
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

const [firstSeed, ...selected] = process.argv.slice(2);
for (const name of selected.length > 0 ? selected : Object.keys(MISTAKES))
  console.log(JSON.stringify({ name, ...search(MISTAKES[name], Number(firstSeed)) }));
