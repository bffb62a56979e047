// Compares the built package with other tools, and fills the tables of
// docs/internals/performance.md.
// Usage: node tools/peers/measure.mjs [table ...] [--porcupine <program>] [--elle <program>]
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

import { fillBlocks } from '../docs/blocks.mjs';
import { elle, parse, porcupine } from './checker-tables.mjs';
import { raft } from './raft-table.mjs';

const PAGE = 'docs/internals/performance.md';
const root = join(import.meta.dirname, '..', '..');

/** The versions that were measured. */
const machine = {
  heads: ['Node.js', 'Go', "etcd's library", 'processors'],
  rows() {
    const version = (command, ...args) => execFileSync(command, args, { encoding: 'utf8' }).trim();
    const library = version('dpkg-query', '-W', '-f', '${Version}', 'golang-etcd-server-dev');
    const go = version('go', 'env', 'GOVERSION').replace('go', '');
    return [[process.versions.node, go, library, `${cpus().length} of ${cpus()[0].model}`]];
  },
};

/** A table with `needs` is left unchanged unless that option is given. */
const TABLES = { parse, porcupine, elle, raft, machine };

const path = { type: 'string' };
const { values, positionals } = parseArgs({
  options: { porcupine: path, elle: path },
  allowPositionals: true,
});
const unknown = positionals.find((name) => !Object.hasOwn(TABLES, name));
if (unknown !== undefined) {
  console.error(`there is no table "${unknown}": expected ${Object.keys(TABLES).join(', ')}`);
  process.exit(64);
}

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-peers-'));
const given = Object.entries(values).map(([option, place]) => [option, resolve(place)]);
const places = { root, folder, ...Object.fromEntries(given) };
try {
  for (const name of positionals.length > 0 ? positionals : Object.keys(TABLES)) {
    const { needs, heads, rows } = TABLES[name];
    if (needs !== undefined && places[needs] === undefined)
      console.log(`${name}: not measured without --${needs}\n`);
    else fill(name, markdown([heads, heads.map(() => '---'), ...(await rows(places))]));
  }
} finally {
  rmSync(folder, { recursive: true });
}

function markdown(rows) {
  return rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Writes one table immediately, so that an interrupted run keeps its earlier results. */
function fill(name, table) {
  console.log(`${table}\n`);
  const before = readFileSync(join(root, PAGE), 'utf8');
  const kept = (other) =>
    before.split(`<!-- table: ${other} -->`)[1].split('<!-- end -->')[0].trim();
  fillBlocks(root, PAGE, 'node tools/peers/measure.mjs', (_kind, one) =>
    one === name ? table : kept(one),
  );
}
