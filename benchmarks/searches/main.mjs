// `npm run bench -- searches [scenario...]`: the systematic searches that take hours.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const SEARCHES = JSON.parse(readFileSync(new URL('searches.json', import.meta.url), 'utf8'));

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(SEARCHES);
const unknown = names.find((name) => !Object.hasOwn(SEARCHES, name));
if (unknown !== undefined) {
  console.error(
    `error: ${unknown} has no search. Choose from ${Object.keys(SEARCHES).join(', ')}.`,
  );
  process.exit(64);
}
for (const name of names) {
  const args = [
    'bin/splitbrain.js',
    'fuzz',
    name,
    '--depth',
    String(SEARCHES[name].depth),
    '--resume',
  ];
  if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
}
