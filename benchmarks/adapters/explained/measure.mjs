import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';

import { parse } from 'yaml';

import { createProject } from '../reported/prepare.mjs';

const FUZZ = ['fuzz', 'simulation.mjs', '--bail'];

/** The second line of the shell's `times` covers all threads and children of the command. */
function run(cwd, args, { redirect = '2>&1' } = {}) {
  const script = `"$@" ${redirect}; status=$?; times >&2; exit $status`;
  const command = [process.execPath, 'node_modules/splitbrain/bin/splitbrain.js', ...args];
  const { error, signal, status, stdout, stderr } = spawnSync(
    'sh',
    ['-c', script, 'sh', ...command],
    { cwd, env: { ...process.env, NO_COLOR: '1' }, encoding: 'utf8', maxBuffer: Infinity },
  );
  if (error !== undefined) throw error;
  if (signal !== null || status > 128) throw new Error(`${args[0]} was stopped by a signal`);
  const seconds = stderr
    .trim()
    .split('\n')
    .at(-1)
    .matchAll(/(\d+)m([\d.]+)s/g)
    .reduce((sum, [, minutes, rest]) => sum + 60 * Number(minutes) + Number(rest), 0);
  return { status, output: stdout, cpuSeconds: Math.round(10 * seconds) / 10 };
}

/** Runs the shrunk scenario, and counts its parts. Returns null if there is none. */
function measureShrunk(folder) {
  const [file] = fs.globSync('.splitbrain/shrunk/*.yaml', { cwd: folder });
  if (file === undefined) return null;
  const json = run(folder, ['run', file, '--json', '--no-files'], { redirect: '' }).output;
  const [{ faults, events }] = JSON.parse(json).runs;
  const { script } = parse(fs.readFileSync(join(folder, file), 'utf8'));
  return { faults: faults.length, operations: script?.length ?? null, events };
}

export function measure(mistake, checkout) {
  const folder = createProject(mistake, { checkout });
  try {
    return { ...run(folder, FUZZ), shrunk: measureShrunk(folder) };
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}
