// A program without a port. It counts its steps in a file, and continues there after a restart.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const { STEPS = Infinity, GIVES_UP, CODE = 0 } = process.env;
const isRestart = existsSync('steps');
let steps = isRestart ? Number(readFileSync('steps', 'utf8')) : 0;
const lastStep = isRestart && GIVES_UP !== undefined ? steps + Number(GIVES_UP) : Number(STEPS);
while (steps < lastStep) {
  await sleep(100);
  writeFileSync('steps', String((steps += 1)));
}
console.log('no more work');
process.exitCode = Number(CODE);
