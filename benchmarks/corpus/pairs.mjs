// Measures how well `fuzz --known` tells two planted bugs apart. Only Raft can combine them.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

import { PROTOCOLS } from 'splitbrain';

const BIN = join(import.meta.dirname, '../../bin/splitbrain.js');
const { values: options } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    pairs: { type: 'string', default: '20' },
    'accept-seeds': { type: 'string', default: '200' },
    'new-seeds': { type: 'string', default: '20' },
    out: { type: 'string' },
  },
});
const NEW_SEEDS = `100001..${100_000 + Number(options['new-seeds'])}`;

function fuzz(cwd, bugs, seeds, ...flags) {
  const command = `fuzz raft --set bug=[${bugs}] --seeds ${seeds} -j 0 --no-shrink --no-state --no-files --json`;
  const { stdout, stderr } = spawnSync(process.execPath, [BIN, ...command.split(' '), ...flags], {
    cwd,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  if (stdout === '') throw new Error(`${command}: ${stderr}`);
  return JSON.parse(stdout);
}

const listFailures = ({ buckets, alsoViolated = [] }) => [
  ...new Set([...buckets, ...alsoViolated].map(({ property }) => property)),
];

function measure(folder, first, second) {
  const known = ['--known', 'corpus'];
  const same = fuzz(folder, [first], options['accept-seeds'], ...known, '--accept');
  if (same.accepted.length === 0) return { skipped: 'the first bug was not found' };
  const alone = fuzz(folder, [first], NEW_SEEDS, ...known);
  const alarms = listFailures(alone);
  const both = listFailures(fuzz(folder, [first, second], NEW_SEEDS, ...known));
  return {
    entries: same.accepted.length,
    same: same.verdict,
    alone: alone.verdict,
    alarms,
    // What the first bug causes by itself does not count.
    reported: both.filter((property) => !alarms.includes(property)),
  };
}

/** Draws without replacement among the bugs that the new seeds show, so that green means something. */
function* drawPairs() {
  const rank = (id) => createHash('sha256').update(`${options.seed} ${id}`).digest().readUInt32BE();
  const bugs = PROTOCOLS.raft.bugs.map(({ id }) => id).sort((a, b) => rank(a) - rank(b));
  let first = null;
  for (const bug of bugs) {
    if (first !== null && PROTOCOLS.raft.bugConflict([first, bug]) !== null) continue;
    if (fuzz(tmpdir(), [bug], NEW_SEEDS, '--bail').buckets.length === 0) continue;
    if (first !== null) yield [first, bug];
    first = first === null ? bug : null;
  }
}

const stored =
  options.out !== undefined && existsSync(options.out)
    ? readFileSync(options.out, 'utf8')
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line))
    : [];
const rows = [];
for (const [first, second] of drawPairs()) {
  const name = `${first} ${second} ${options['accept-seeds']} ${NEW_SEEDS}`;
  let row = stored.find((one) => one.name === name);
  if (row === undefined) {
    const folder = mkdtempSync(join(tmpdir(), 'splitbrain-pairs-'));
    row = { name, ...measure(folder, first, second) };
    rmSync(folder, { recursive: true });
    if (options.out !== undefined) appendFileSync(options.out, `${JSON.stringify(row)}\n`);
  }
  console.log(JSON.stringify(row));
  if (row.skipped === undefined) rows.push(row);
  if (rows.length === Number(options.pairs)) break;
}
const count = (test) => `${rows.filter(test).length} of ${rows.length}`;
console.log(`the accepted campaign passes: ${count(({ same }) => same === 'passed')}`);
console.log(`the first bug alone passes new seeds: ${count(({ alone }) => alone === 'passed')}`);
console.log(`the second bug is reported: ${count(({ reported }) => reported.length > 0)}`);
