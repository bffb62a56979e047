// Compares the CPU time and the peak memory of this checkout with those of an earlier commit.
//
//   npm run bench:compare -- COMMIT_OR_BUILT_CHECKOUT [--pairs 5] [--seeds 1000] [--only fuzz|run]
//
// It needs GNU `time`.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

const ROOT = join(import.meta.dirname, '../..');
/** A short command varies more, so it is measured this many times as often. */
const SHORT_COMMAND_FACTOR = 4;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    pairs: { type: 'string', default: '5' },
    seeds: { type: 'string', default: '1000' },
    only: { type: 'string' },
  },
});

const COMMANDS = [
  {
    args: ['fuzz', 'default-faults', '--seeds', values.seeds, '--workers', '1'],
    pairs: Number(values.pairs),
    countEvents: (json) => json.events,
    // Start-up takes nearly all the time of one run, but little of a campaign's.
    isPerEvent: true,
  },
  {
    args: ['run', 'showcase'],
    pairs: SHORT_COMMAND_FACTOR * Number(values.pairs),
    countEvents: (json) => json.runs[0].events,
    isPerEvent: false,
  },
].filter(({ args }) => (values.only ?? args[0]) === args[0]);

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

function measure(checkout, args, scratch) {
  const cwd = mkdtempSync(join(scratch, 'run-'));
  const report = join(cwd, 'time.txt');
  const command = [process.execPath, join(checkout, 'bin/splitbrain.js'), ...args];
  const stdout = execFileSync('time', ['-f', '%U %S %M', '-o', report, ...command], {
    cwd,
    // Other variables change the work: `CI`, for example, makes every seed run twice.
    env: { PATH: process.env.PATH },
    encoding: 'utf8',
    stdio: 'pipe',
  });
  const [userSeconds, systemSeconds, peakKib] = readFileSync(report, 'utf8').split(' ').map(Number);
  return { stdout, cpuSeconds: userSeconds + systemSeconds, peakMib: peakKib / 1024 };
}

/** Returns the measurements as `[before, after]`. The order alternates, so that drift cancels. */
function measurePairs(checkouts, args, pairs, scratch) {
  return Array.from({ length: pairs }, (_, index) => {
    const pair = [];
    for (const side of index % 2 === 0 ? [0, 1] : [1, 0])
      pair[side] = measure(checkouts[side], args, scratch);
    return pair;
  });
}

function findMedian(numbers) {
  const sorted = numbers.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
}

function printRatio(label, pairs, read) {
  const ratios = pairs.map(([before, after]) => read(after, 1) / read(before, 0));
  const [before, after] = [0, 1].map((side) =>
    findMedian(pairs.map((pair) => read(pair[side], side))).toPrecision(3),
  );
  const [median, least, most] = [findMedian(ratios), Math.min(...ratios), Math.max(...ratios)].map(
    (ratio) => ratio.toFixed(2),
  );
  console.log(`  ${label.padEnd(24)} ${median} (${least} to ${most})   ${before} -> ${after}`);
}

function compare(checkouts, { args, pairs: count, countEvents, isPerEvent }, scratch) {
  // This pass also warms the caches of both sides.
  const events = checkouts.map((checkout) =>
    countEvents(JSON.parse(measure(checkout, [...args, '--json'], scratch).stdout)),
  );
  const pairs = measurePairs(checkouts, args, count, scratch);
  console.log(`${args.join(' ')}: ${events.join(' -> ')} events, median of ${count} pairs`);
  printRatio('CPU time, s', pairs, ({ cpuSeconds }) => cpuSeconds);
  if (isPerEvent && events[0] !== events[1])
    printRatio(
      'CPU time per event, µs',
      pairs,
      (one, side) => (1e6 * one.cpuSeconds) / events[side],
    );
  printRatio('peak memory, MiB', pairs, ({ peakMib }) => peakMib);
}

if (positionals.length !== 1 || COMMANDS.length === 0 || !/^[1-9]\d*$/.test(values.pairs)) {
  console.error(
    'usage: npm run bench:compare -- COMMIT_OR_BUILT_CHECKOUT [--pairs 5] [--seeds 1000] [--only fuzz|run]',
  );
  process.exit(2);
}
const scratch = mkdtempSync(join(tmpdir(), 'splitbrain-compare-'));
try {
  const checkouts = [prepareBaseline(positionals[0], scratch), ROOT];
  for (const command of COMMANDS) compare(checkouts, command, scratch);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
