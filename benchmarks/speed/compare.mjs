// Compares the CPU time and the peak memory of this checkout with those of an earlier commit.
//
//   npm run bench -- compare COMMIT_OR_BUILT_CHECKOUT [--pairs 3] [--seeds N] [--only core,ci,fuzz,run]
//
// `--only log,store,lock,transactions` measures the templates of `init --adapter`.
// `--only start,start-globals` measures 500 starts of a simulated process.
// It needs GNU `time`.

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

const ROOT = join(import.meta.dirname, '../..');
/** A short command varies more, so it is measured this many times as often. */
const SHORT_COMMAND_FACTOR = 4;
const STARTS = 500;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    pairs: { type: 'string', default: '3' },
    seeds: { type: 'string' },
    only: { type: 'string' },
  },
});

function defineCampaign(scenario, defaultSeeds, env = {}) {
  return {
    args: ['fuzz', scenario, '--seeds', values.seeds ?? defaultSeeds, '--workers', '1', '--json'],
    env,
    pairs: Number(values.pairs),
    countEvents: ({ stdout }) => JSON.parse(stdout).events,
  };
}

function defineAdapter(template) {
  return { ...defineCampaign(`simulation/${template}/simulation.mjs`, '100'), template };
}

/** Kills one service again and again, so that the run consists of its starts. */
function defineStarts(source) {
  const faults = Array.from({ length: STARTS }, (_, index) => ({
    at: `${10 * index + 5}ms`,
    kind: 'kill',
    target: 'app',
    for: '5ms',
  }));
  const scenario = {
    name: 'starts',
    services: { app: { entry: './app.mjs' } },
    clients: { entry: './client.mjs' },
    faults,
    duration: `${10 * STARTS + 1_000}ms`,
  };
  return {
    args: ['run', 'scenario.yaml', '--no-files'],
    env: {},
    pairs: Number(values.pairs),
    files: { 'app.mjs': source, 'client.mjs': CLIENT, 'scenario.yaml': JSON.stringify(scenario) },
  };
}

const SERVER = `import { createServer } from 'node:http';
createServer((_, response) => response.end()).listen(3000);`;
const CLIENT = `export async function client({ http, wait }) {
  await wait('${10 * STARTS + 100}ms');
  await http.get('app', '/');
}`;
const USES_GLOBALS = `import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { format } from 'node:util';
globalThis.id = format('%s %d %s', randomUUID(), performance.now(), existsSync('data'));`;

const COMMANDS = {
  core: defineCampaign('core', '100'),
  ci: defineCampaign('core', '50', { CI: 'true' }),
  fuzz: defineCampaign('default-faults', '1000'),
  // Start-up takes nearly all the time of one run, so its events are not counted.
  run: { args: ['run', 'showcase'], env: {}, pairs: SHORT_COMMAND_FACTOR * Number(values.pairs) },
  start: defineStarts(SERVER),
  'start-globals': defineStarts(`${SERVER}\n${USES_GLOBALS}`),
  ...Object.fromEntries(
    ['log', 'store', 'lock', 'transactions'].map((name) => [name, defineAdapter(name)]),
  ),
};
const selected = values.only?.split(',') ?? ['core', 'ci', 'fuzz', 'run'];

/** Returns the folder of a built checkout. A commit is built in `scratch` first. */
function prepareBaseline(name, scratch) {
  if (existsSync(join(name, 'dist'))) return resolve(name);
  const folder = join(scratch, 'baseline');
  const archive = join(scratch, 'baseline.tar');
  const stdio = ['ignore', 2, 2];
  mkdirSync(folder);
  execFileSync('git', ['archive', '--output', archive, name], { cwd: ROOT, stdio });
  execFileSync('tar', ['-xf', archive], { cwd: folder, stdio });
  // `npm ci` also builds.
  execFileSync('npm', ['ci', '--no-audit', '--no-fund'], { cwd: folder, stdio });
  return folder;
}

/** Each checkout runs its own version of the template. */
function writeTemplate(checkout, template, cwd) {
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(checkout, join(cwd, 'node_modules/splitbrain'));
  execFileSync(
    process.execPath,
    [join(checkout, 'bin/splitbrain.js'), 'init', '--adapter', template],
    { cwd },
  );
}

function measure(checkout, { args, env, template, files = {} }, scratch) {
  const cwd = mkdtempSync(join(scratch, 'run-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  if (template !== undefined) writeTemplate(checkout, template, cwd);
  const report = join(cwd, 'time.txt');
  const command = [process.execPath, join(checkout, 'bin/splitbrain.js'), ...args];
  const stdout = execFileSync('time', ['-f', '%U %S %M', '-o', report, ...command], {
    cwd,
    // Other variables change the work: `CI`, for example, makes more seeds run twice.
    env: { PATH: process.env.PATH, ...env },
    encoding: 'utf8',
    stdio: 'pipe',
  });
  const [userSeconds, systemSeconds, peakKib] = readFileSync(report, 'utf8').split(' ').map(Number);
  return { stdout, cpuSeconds: userSeconds + systemSeconds, peakMib: peakKib / 1024 };
}

/** Returns the measurements as `[before, after]`. The order alternates, so that drift cancels. */
function measurePairs(checkouts, command, scratch) {
  return Array.from({ length: command.pairs }, (_, index) => {
    const pair = [];
    for (const side of index % 2 === 0 ? [0, 1] : [1, 0])
      pair[side] = measure(checkouts[side], command, scratch);
    return pair;
  });
}

function findMedian(numbers) {
  const sorted = numbers.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
}

function printRatio(label, pairs, read) {
  const ratios = pairs.map(([before, after]) => read(after) / read(before));
  const [before, after] = [0, 1].map((side) =>
    findMedian(pairs.map((pair) => read(pair[side]))).toPrecision(3),
  );
  const [median, least, most] = [findMedian(ratios), Math.min(...ratios), Math.max(...ratios)].map(
    (ratio) => ratio.toFixed(2),
  );
  console.log(`  ${label.padEnd(24)} ${median} (${least} to ${most})   ${before} -> ${after}`);
}

function compare(checkouts, command, scratch) {
  const { args, env, countEvents } = command;
  const pairs = measurePairs(checkouts, command, scratch);
  const variables = Object.entries(env).map((entry) => entry.join('='));
  console.log(`${[...variables, ...args].join(' ')}: median of ${pairs.length} pairs`);
  printRatio('CPU time, s', pairs, ({ cpuSeconds }) => cpuSeconds);
  if (countEvents !== undefined) {
    const seeds = Number(args[args.indexOf('--seeds') + 1]);
    printRatio('CPU time per seed, ms', pairs, ({ cpuSeconds }) => (1e3 * cpuSeconds) / seeds);
    printRatio('events, millions', pairs, (one) => countEvents(one) / 1e6);
    printRatio('CPU time per event, µs', pairs, (one) => (1e6 * one.cpuSeconds) / countEvents(one));
  }
  printRatio('peak memory, MiB', pairs, ({ peakMib }) => peakMib);
}

if (
  positionals.length !== 1 ||
  !selected.every((name) => Object.hasOwn(COMMANDS, name)) ||
  !/^[1-9]\d*$/.test(values.pairs)
) {
  console.error(
    'usage: npm run bench -- compare COMMIT_OR_BUILT_CHECKOUT [--pairs 3] [--seeds N] [--only core,ci,fuzz,run]',
  );
  process.exit(2);
}
const scratch = mkdtempSync(join(tmpdir(), 'splitbrain-compare-'));
try {
  const checkouts = [prepareBaseline(positionals[0], scratch), ROOT];
  // This warms the file caches of both sides.
  for (const checkout of checkouts) measure(checkout, COMMANDS.run, scratch);
  for (const name of selected) compare(checkouts, COMMANDS[name], scratch);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
