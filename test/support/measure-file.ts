// Vitest runs this before each test file. It measures the file for the reporter, and enforces its budget.

// Node.js binds the named exports at the first import, which must precede the guard's wrappers.
import 'node:process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';

import { checkBudget, sumWork, type Work } from './budget.ts';
import { HAS_GATE_SEEDS } from './seeds.ts';

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number;
    work?: Work;
  }
}

const TICKS_PER_SECOND = 100;

/** Only Linux also counts the child processes that have ended. */
function readCpuSeconds(): number {
  if (process.platform !== 'linux') {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  }
  // proc(5): fields 14 to 17 are utime, stime, cutime and cstime. Field 3 follows the name.
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ');
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_SECOND;
}

// A thread that an earlier file started keeps its environment, so the name stays the same.
const log = join(tmpdir(), `splitbrain-work-${process.pid}.log`);
process.env['SPLITBRAIN_TEST_WORK_LOG'] = log;
writeFileSync(log, '');
const startSeconds = readCpuSeconds();

// eslint-disable-next-line no-empty-pattern -- Vitest requires a pattern here.
afterAll(({}, file) => {
  const work = sumWork(readFileSync(log, 'utf8'));
  rmSync(log);
  Object.assign(file.meta, { cpuSeconds: readCpuSeconds() - startSeconds, work });
  // The release check has a time limit instead, and its new seeds give other counts.
  if (!file.name.endsWith('.release.test.ts') && HAS_GATE_SEEDS) checkBudget(file.name, work);
});
