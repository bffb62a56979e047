// `npm run bench -- power`. See benchmarks/power/README.md.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command } from 'commander';

import { Checkout } from './checkout.mjs';

const readRows = (file) =>
  existsSync(file)
    ? readFileSync(file, 'utf8')
        .split('\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line))
    : [];

const program = new Command('npm run bench -- power')
  .description('Measures which of a fixed sample of bugs the tests of a clone catch.')
  .argument('<clone>', 'a spare clone after `npm ci` and `npm run setup`; its src is overwritten')
  .argument('<results>', 'the file to write, or to resume')
  .argument('[ids...]', 'bugs, or kinds such as `fix` (default: all)')
  .option('--quick', 'run only the quick tests')
  .parse();
const [clone, out, ...prefixes] = program.args;
const tiers = program.opts().quick ? ['quick'] : ['quick', 'long'];
const isCaught = ({ outcome }) => outcome === 'failed' || outcome === 'hang';

const checkout = new Checkout(resolve(clone));
const bugs = readRows(join(import.meta.dirname, 'bugs.jsonl')).filter(
  ({ id }) => prefixes.length === 0 || prefixes.some((prefix) => `${id}-`.startsWith(`${prefix}-`)),
);
const rows = readRows(out);
for (const tier of tiers)
  for (const bug of bugs) {
    if (rows.some((row) => row.id === bug.id && (row.tier === tier || isCaught(row)))) continue;
    const row = { id: bug.id, tier, ...(await checkout.tryBug(bug, tier)) };
    rows.push(row);
    appendFileSync(out, `${JSON.stringify(row)}\n`);
    console.log([row.id, tier, row.outcome, row.file ?? ''].join(' '));
  }
console.log(`Caught ${rows.filter(isCaught).length} of ${new Set(rows.map(({ id }) => id)).size}.`);
