// Saves the terminal output of `fuzz` for each mistake, and appends a row to OUT_DIR/rows.jsonl.
// Run it again to resume. Needs a POSIX shell.
// Usage: node benchmarks/adapters/explained/explain.mjs OUT_DIR SET [CHECKOUT]
import fs from 'node:fs';
import { join, resolve } from 'node:path';

import { measure } from './measure.mjs';
import { listMistakes } from './mistakes.mjs';

const [out, set, checkout = '.'] = process.argv.slice(2);
const mistakes = listMistakes(set);
const rows = join(out, 'rows.jsonl');
fs.mkdirSync(out, { recursive: true });
const lines = fs.existsSync(rows) ? fs.readFileSync(rows, 'utf8').split('\n').filter(Boolean) : [];
const done = new Set(lines.map((line) => JSON.parse(line).number));

for (const mistake of mistakes.filter(({ number }) => !done.has(number))) {
  const { number, design } = mistake;
  const { output, ...result } = measure(mistake, resolve(checkout));
  fs.writeFileSync(join(out, `${number}.txt`), output);
  fs.writeFileSync(join(out, `${number}.design.txt`), `${design}\n`);
  const row = JSON.stringify({ number, ...result });
  fs.appendFileSync(rows, `${row}\n`);
  console.log(row);
}
