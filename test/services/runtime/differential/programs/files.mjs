import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { attempt, print } from '../support/helpers.mjs';

const folder = fs.mkdtempSync('files-');
process.chdir(folder);
const isNow = (ms) => Math.abs(ms - Date.now()) < 2_000;

fs.mkdirSync('from/inner', { recursive: true });
fs.writeFileSync('from/inner/a.txt', 'a');
const created = fs.statSync('from/inner/a.txt');
print([created.atimeMs, created.mtimeMs, created.ctimeMs, fs.statSync('from').mtimeMs].map(isNow));
await sleep(30);
fs.appendFileSync('from/inner/a.txt', 'b');
print('a write changes mtime', fs.statSync('from/inner/a.txt').mtimeMs > created.mtimeMs);
fs.utimesSync('from/inner/a.txt', 1_000, 2_000);
const { mtimeMs, ctimeMs } = fs.statSync('from/inner/a.txt');
print(mtimeMs, isNow(ctimeMs));

fs.cpSync('from', 'to', { recursive: true, preserveTimestamps: true });
print(fs.readdirSync('to', { recursive: true }).sort(), fs.readFileSync('to/inner/a.txt', 'utf8'));
print(fs.statSync('to/inner/a.txt').mtimeMs, await attempt(() => fs.cpSync('from', 'flat')));

const watcher = fs.watch('to');
const event = new Promise((resolve) => watcher.once('change', (...given) => resolve(given)));
fs.writeFileSync('to/new.txt', 'new');
print(await event);
watcher.close();
process.chdir('..');
fs.rmSync(folder, { recursive: true });
