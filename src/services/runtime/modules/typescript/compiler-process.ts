// The entry of the child process that runs the project's compiler. It reads a `CompileRequest` from
// stdin and writes a `Compilation` for each cache path to stdout. A compiler cannot run in the
// simulation's thread, where clocks are simulated and a service may have patched built-in objects.
// The work is in `compiler-thread.ts`, so that this thread can clean up after an interruption.

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

import { compareText, isNoFiles, workerUrl } from '../../../../util/index.ts';
import { groupJobs } from './compile-cache.ts';
import type { CompileRequest, CompilerThreadData } from './compile-job.ts';
import { DISK } from './source-files.ts';

const PARENT_POLL_MS = 100;
/** A thread that waits for a native compiler cannot be terminated. */
const MAX_TERMINATE_MS = 500;
const LOCK_POLL_MS = 50;
/** The lock only saves work, so a process that has waited this long compiles without it. */
const MAX_LOCK_WAIT_MS = 120_000;

/** Waits until no other process is compiling the project. Returns a function that unlocks it. */
async function lock(cachePath: string): Promise<() => void> {
  if (isNoFiles()) return () => undefined;
  const path = `${cachePath}.lock`;
  const unlock = (): void => {
    rmSync(path, { force: true });
  };
  for (let waitedMs = 0; waitedMs < MAX_LOCK_WAIT_MS; waitedMs += LOCK_POLL_MS) {
    try {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, String(process.pid), { flag: 'wx' });
      return unlock;
    } catch (error) {
      const { code, syscall } = error as NodeJS.ErrnoException;
      // Any other error means that the project is read-only.
      if (code !== 'EEXIST' || syscall !== 'open') return () => undefined;
    }
    if (isAbandoned(path)) break;
    await sleep(LOCK_POLL_MS);
  }
  return unlock;
}

function isAbandoned(lockPath: string): boolean {
  try {
    process.kill(Number(DISK.read(lockPath)) || process.pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}

const temporaryFolder = join(tmpdir(), `splitbrain-tsc-${randomBytes(6).toString('hex')}`);
const unlocks: (() => void)[] = [];
let thread: Worker | null = null;

function cleanUp(): void {
  for (const unlock of unlocks.splice(0)) unlock();
  rmSync(temporaryFolder, { recursive: true, force: true });
}

async function stop(): Promise<void> {
  await Promise.race([thread?.terminate(), sleep(MAX_TERMINATE_MS)]);
  cleanUp();
  // `process.exit` would wait for the thread.
  process.kill(process.pid, 'SIGKILL');
}

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void stop());
// The parent waits in `spawnSync`, so a signal ends it before it can end this process.
const parentId = Number(process.argv[2]);
setInterval(() => {
  if (process.ppid !== parentId) void stop();
}, PARENT_POLL_MS).unref();

try {
  const request = (await json(process.stdin)) as CompileRequest;
  // With all locks taken first, only one of several processes loads the compiler. The fixed order
  // prevents a deadlock.
  for (const cachePath of [...groupJobs(request.jobs).keys()].sort(compareText))
    unlocks.push(await lock(cachePath));
  const workerData: CompilerThreadData = { request, temporaryFolder };
  thread = new Worker(workerUrl('typescript-thread'), { workerData });
  const [compiled] = (await once(thread, 'message')) as [string];
  process.stdout.write(compiled);
} catch (error) {
  process.stderr.write(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
} finally {
  cleanUp();
}
