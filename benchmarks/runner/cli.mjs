// Drives the built command line in a project.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import { BENCHMARKS } from './bugs.mjs';
import { readCpuSeconds } from './cpu-time.mjs';

const POLL_MS = 50;
const BIN = join(BENCHMARKS, '..', 'bin', 'splitbrain.js');

/** Starts a command. `output` resolves to its `json` or `text`, or to an error if it has none. */
function start(project, faults, args, format = 'json') {
  const isJson = format === 'json';
  // In CI, fuzz would run every seed twice. COLUMNS would change the length of a diagram.
  const env = { ...process.env, FAULTS: faults, CI: '', GITHUB_ACTIONS: '', COLUMNS: '' };
  const child = spawn(process.execPath, [BIN, ...args, isJson ? '--json' : '--no-color'], {
    cwd: project,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const output = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]).then(
    ([stdout, stderr, [code]]) => {
      if (isJson && stdout.startsWith('{')) return JSON.parse(stdout);
      if (!isJson && stdout !== '') return stdout;
      return new Error(
        `splitbrain ${args[0]} exited with code ${code} in ${project}:\n${stderr}${stdout}`,
      );
    },
  );
  return { child, output };
}

async function finish({ output }) {
  const result = await output;
  if (result instanceof Error) throw result;
  return result;
}

const fuzzArguments = (runs) => [
  'fuzz',
  '--seeds',
  String(runs),
  '--workers',
  '1',
  '--no-shrink',
  '--no-files',
  '--progress',
  'none',
];

/** Runs a whole campaign, and returns its JSON. */
export function fuzz(project, faults, runs) {
  return finish(start(project, faults, [...fuzzArguments(runs), '--no-state']));
}

/**
 * Runs a campaign until `accept(bucket)` resolves to true for a failing run. Returns that bucket
 * with the runs and CPU time up to it, or null.
 */
export async function fuzzUntil(project, faults, maxRuns, accept) {
  const folder = mkdtempSync(join(tmpdir(), 'bench-bugs-'));
  const stateFile = join(folder, 'state.jsonl');
  const campaign = start(project, faults, [...fuzzArguments(maxRuns), '--state', stateFile]);
  const failures = [];
  let isRunning = true;
  const watching = watchState(campaign, stateFile, maxRuns, failures).finally(
    () => (isRunning = false),
  );
  try {
    while (isRunning || failures.length > 0) {
      const failure = failures.shift();
      if (failure === undefined) await sleep(POLL_MS);
      else if (await whilePaused(campaign.child, () => accept(failure))) return failure;
    }
    await finish(campaign);
    return null;
  } finally {
    campaign.child.kill('SIGINT');
    await watching;
    rmSync(folder, { recursive: true });
  }
}

/** The campaign's further runs are usually not needed, so they get no CPU time during `action`. */
async function whilePaused(child, action) {
  child.kill('SIGSTOP');
  try {
    return await action();
  } finally {
    child.kill('SIGCONT');
  }
}

/**
 * Adds each failure to `failures` as the campaign saves it. The state file has every failing run,
 * whereas `--jsonl` reports only the first of each bucket, which may belong to another bug.
 */
async function watchState({ child, output }, stateFile, maxRuns, failures) {
  let hasEnded = false;
  output.then(() => (hasEnded = true));
  let runs = 0;
  let cpuSeconds = 0;
  let readBytes = 0;
  for (let isLast = false; !isLast; await sleep(POLL_MS)) {
    isLast = hasEnded;
    const size = statSync(stateFile, { throwIfNoEntry: false })?.size ?? 0;
    // The process may be gone by the time that its last run is read, so measure during that run.
    if (size !== readBytes || runs >= maxRuns - 1)
      cpuSeconds = Math.max(cpuSeconds, readCpuSeconds(child.pid));
    if (size === readBytes) continue;
    const bytes = readFileSync(stateFile);
    // A file that has shrunk was compacted: one entry then sums up all runs so far.
    const from = bytes.length < readBytes ? 0 : readBytes;
    readBytes = bytes.lastIndexOf('\n') + 1;
    for (const line of bytes.toString('utf8', from, readBytes).split('\n').slice(0, -1)) {
      const { ranges, tally } = JSON.parse(line);
      if (tally === undefined) continue; // The header.
      runs = ranges.at(-1)[1];
      for (const bucket of Object.values(tally.buckets))
        failures.push({ ...bucket, runs, cpuSeconds });
    }
  }
}

/** Runs `run` or `replay`. `failures` lists the properties that did not pass. */
async function runOnce(project, faults, args) {
  const [{ scenario, seed, hash, properties, story }] = (await finish(start(project, faults, args)))
    .runs;
  const failures = properties
    .filter(({ verdict }) => verdict === 'violated' || verdict === 'inconclusive')
    .map(({ name, verdict, sentence }) => ({ property: name, verdict, sentence }));
  return { scenario, seed, hash, failures, story };
}

export function run(project, faults, seed) {
  return runOnce(project, faults, ['run', '--seed', seed]);
}

/** Returns what `run` prints for a reader. */
export function printRun(project, faults, seed) {
  return finish(start(project, faults, ['run', '--seed', seed, '--no-files'], 'text'));
}

/** Repeats a saved run of the project `from` in the project `to`, with the same seed and schedule. */
export async function replayElsewhere(from, to, faults, { scenario, seed, hash }) {
  const folder = join('.splitbrain', 'runs', scenario, `${hash.slice(0, 8)}-${seed}`);
  const copy = join('.splitbrain', 'copied', basename(folder));
  cpSync(join(from, folder), join(to, copy), { recursive: true });
  return runOnce(to, faults, ['replay', copy]);
}
