// Draws planted bugs of the five core protocols, and shrinks the first failure of each.
// Usage: node benchmarks/shrinking/run.mjs SEED FOLDER [BASELINE], where BASELINE is a built checkout.
// It resumes from the files in FOLDER.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const PROTOCOLS = {
  raft: 'raft',
  redlock: 'redlock',
  zookeeper: 'zookeeper',
  '2pc': 'commit',
  tcc: 'tcc',
};
const BUGS = 30;
const SEEDS = 200;
const MAX_EVENTS = 200;
/** A longer shrink of the baseline is stopped. Its time so far counts, which favours the baseline. */
const MAX_BASELINE_TIME = '8s';
const ROOT = join(import.meta.dirname, '../..');
const CPU_CLOCK = `--require ${JSON.stringify(join(import.meta.dirname, 'cpu-clock.cjs'))}`;

const [seed, folder, baseline] = process.argv.slice(2);
if (folder === undefined)
  throw new Error('usage: node benchmarks/shrinking/run.mjs SEED FOLDER [BASELINE]');

function run(root, cwd, args, env = {}) {
  mkdirSync(cwd, { recursive: true });
  return spawnSync(process.execPath, [resolve(root, 'bin/splitbrain.js'), ...args], {
    cwd,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
}

function drawBugs() {
  const { bugs } = JSON.parse(run(ROOT, folder, ['list', '--bugs', '--json']).stdout);
  const rank = ({ suite, bug }) =>
    createHash('sha256').update(`${seed} ${suite} ${bug}`).digest().readUInt32BE();
  return Object.entries(PROTOCOLS)
    .flatMap(([suite, name]) =>
      bugs.filter(({ protocol }) => protocol === name).map(({ id }) => ({ suite, bug: id })),
    )
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, BUGS);
}

/** Returns the output of `fuzz`, or null if it finds no failure. */
function findFailure(root, cwd, { suite, bug }, ...more) {
  const flags = ['--seeds', `1..${SEEDS}`, '--bail', '-j', '0', '--no-state', ...more];
  const { stdout, status } = run(root, cwd, [
    'fuzz',
    `core/${suite}`,
    '--set',
    `bug=${bug}`,
    ...flags,
  ]);
  return status === 1 ? stdout : null;
}

/** The time includes the analysis, but not start-up, the original run or the report. */
function timeShrink(root, cwd, ...flags) {
  const args = ['shrink', 'last-failed', '--json', ...flags];
  const shrunk = JSON.parse(run(root, cwd, args, { NODE_OPTIONS: CPU_CLOCK }).stdout);
  return { ...shrunk, cpuSeconds: shrunk.elapsedMs / 1_000 };
}

/** Also writes the default output without the bug's name, for guessing the broken rule. */
function measure(drawn, number) {
  const [own, other] = ['current', 'baseline'].map((name) => join(folder, name, String(number)));
  const text = findFailure(ROOT, own, drawn);
  if (text === null) return drawn;
  writeFileSync(join(folder, `${number}.txt`), text.replaceAll(drawn.bug, 'hidden'));
  const shrunk = timeShrink(ROOT, own);
  const isCompared =
    baseline !== undefined && findFailure(baseline, other, drawn, '--no-shrink') !== null;
  return {
    ...drawn,
    seed: shrunk.seed,
    before: shrunk.before.events,
    after: shrunk.after.events,
    active: shrunk.after.activeEvents,
    chance: shrunk.chance.join(' '),
    passes: shrunk.passesWithCorrectCode === true,
    cpuSeconds: shrunk.cpuSeconds,
    ...(isCompared && {
      baselineSeconds: timeShrink(baseline, other, '--time', MAX_BASELINE_TIME).cpuSeconds,
    }),
  };
}

function findMedian(rows, key) {
  const sorted = rows.map((row) => row[key]).sort((a, b) => a - b);
  return ((sorted[(rows.length - 1) >> 1] + sorted[rows.length >> 1]) / 2).toFixed(2);
}

const rows = drawBugs().map((drawn, number) => {
  const file = join(folder, `${number}.json`);
  if (!existsSync(file)) writeFileSync(file, JSON.stringify(measure(drawn, number)));
  return JSON.parse(readFileSync(file, 'utf8'));
});
console.table(rows);
const found = rows.filter(({ after }) => after !== undefined);
const count = (test) => found.filter(test).length;
console.log(
  `${found.length} of ${rows.length} found, ${count(({ chance }) => chance === '')} without chance, ` +
    `${count(({ active }) => active <= MAX_EVENTS)} within ${MAX_EVENTS} events without idle time ` +
    `(${count(({ after }) => after <= MAX_EVENTS)} with it), ${count(({ passes }) => passes)} pass with correct code`,
);
const compared = found.filter(({ baselineSeconds }) => baselineSeconds !== undefined);
if (compared.length > 0)
  console.log(
    `Median CPU time of ${compared.length} shrinks: ${findMedian(compared, 'cpuSeconds')} s, ` +
      `and ${findMedian(compared, 'baselineSeconds')} s for the baseline`,
  );
