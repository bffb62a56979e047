// Writes the terminal output for each bug of examples/own-raft, without the bug's name.
// Usage: node benchmarks/shrinking/adapters.mjs FIRST..LAST FOLDER. It resumes from the files in FOLDER.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { BUGS } from '../../examples/own-raft/bugs.mjs';

const FLAGS = '-j 0 --bail --no-state --verify-determinism 0'.split(' ');

const [seeds, folder] = process.argv.slice(2);
if (folder === undefined)
  throw new Error('usage: node benchmarks/shrinking/adapters.mjs FIRST..LAST FOLDER');
mkdirSync(folder, { recursive: true });

for (const [number, bug] of Object.keys(BUGS).entries()) {
  const file = join(folder, `adapter-${number}.txt`);
  if (existsSync(file)) continue;
  const target = `examples/own-raft/bugs.sim.mjs:${bug}`;
  const { stdout, status } = spawnSync(
    process.execPath,
    ['bin/splitbrain.js', 'fuzz', target, '--seeds', seeds, ...FLAGS],
    {
      cwd: join(import.meta.dirname, '../..'),
      encoding: 'utf8',
    },
  );
  writeFileSync(file, stdout.replaceAll(bug, 'hidden'));
  console.log(number, bug, status === 1 ? 'found' : 'not found');
}
