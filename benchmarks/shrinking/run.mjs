// Draws planted bugs of the five core protocols, and shrinks the first failure of each.
// Usage: node benchmarks/shrinking/run.mjs SEED FOLDER. It resumes from the files in FOLDER.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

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
const CLI = join(import.meta.dirname, '../../bin/splitbrain.js');

const [seed, folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: node benchmarks/shrinking/run.mjs SEED FOLDER');
mkdirSync(folder, { recursive: true });

function run(...args) {
  return spawnSync(process.execPath, [CLI, ...args], {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: Infinity,
  }).stdout;
}

function drawBugs() {
  const { bugs } = JSON.parse(run('list', '--bugs', '--json'));
  const rank = ({ suite, bug }) =>
    createHash('sha256').update(`${seed} ${suite} ${bug}`).digest().readUInt32BE();
  return Object.entries(PROTOCOLS)
    .flatMap(([suite, name]) =>
      bugs.filter(({ protocol }) => protocol === name).map(({ id }) => ({ suite, bug: id })),
    )
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, BUGS);
}

/** Also writes the replay of the shrunk run without the bug's name, for guessing the broken rule. */
function measure({ suite, bug }, number) {
  const flags = ['--seeds', `1..${SEEDS}`, '--bail', '-j', '0', '--no-state', '--json'];
  const [shrunk] =
    JSON.parse(run('fuzz', `core/${suite}`, '--set', `bug=${bug}`, ...flags)).shrunk ?? [];
  if (shrunk === undefined) return { suite, bug };
  writeFileSync(
    join(folder, `${number}.txt`),
    run('replay', shrunk.file).replaceAll(bug, 'hidden'),
  );
  const { before, after, chance, passesWithCorrectCode: passes = false } = shrunk;
  return {
    suite,
    bug,
    seed: shrunk.seed,
    before: before.events,
    after: after.events,
    chance: chance.join(' '),
    passes,
  };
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
    `${count(({ after }) => after <= MAX_EVENTS)} within ${MAX_EVENTS} events, ${count(({ passes }) => passes)} pass with correct code`,
);
