import {
  linkSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { dirname, resolve } from 'node:path';

import { checkOutput, makeFolder, type OutputKind } from '../../util/index.ts';
import { CampaignError } from './seeds.ts';

/** The process that holds a lock. */
interface Owner {
  readonly pid: number;
  readonly host: string;
  /** The start time of the process, which detects a reused process ID. */
  readonly started: string | null;
}

const LOCK_FILE: OutputKind = {
  name: 'the lock of a state file',
  start: /^\{"pid":/,
  flag: '--state',
};

const REFRESH_MS = 10_000;
/**
 * A process on another machine cannot be probed. Its lock counts as stale if it has not been
 * refreshed for this long.
 */
const STALE_AFTER_MS = 60_000;
const heldLocks = new Set<string>();

/**
 * A lock file that allows one campaign to write a state file. The lock is valid only while its
 * process is alive, so a killed campaign needs no cleanup.
 */
export class StateLock {
  readonly #path: string;
  readonly #timer: NodeJS.Timeout;

  private constructor(path: string) {
    this.#path = path;
    heldLocks.add(resolve(path));
    this.#timer = setInterval(() => {
      refresh(path);
    }, REFRESH_MS);
    this.#timer.unref();
  }

  /**
   * Returns null if the lock cannot be written. Writing the state file then reports the error.
   * @throws CampaignError if another campaign holds the lock.
   */
  static take(stateFile: string): StateLock | null {
    const path = `${stateFile}.lock`;
    // With `--state yarn`, `yarn.lock` would count as a stale lock.
    checkOutput(path, LOCK_FILE);
    const owner: Owner = {
      pid: process.pid,
      host: hostname(),
      started: readStartTime(process.pid),
    };
    const draft = `${path}.${owner.host}.${owner.pid}`;
    try {
      makeFolder(dirname(path));
      writeFileSync(draft, `${JSON.stringify(owner)}\n`);
    } catch {
      return null;
    }
    try {
      // Creating a hard link is atomic, and fails if the lock exists.
      for (;;) {
        if (tryLink(draft, path)) return new StateLock(path);
        const holder = findHolder(path);
        if (holder !== null)
          throw new CampaignError(
            `${stateFile} is in use by another campaign, process ${holder.pid}${holder.host === owner.host ? '' : ` on ${holder.host}`}. ` +
              'Wait for it or stop it, choose another file with --state, or pass --no-state.',
          );
        removeStale(path, draft);
      }
    } finally {
      rmSync(draft, { force: true });
    }
  }

  release(): void {
    clearInterval(this.#timer);
    heldLocks.delete(resolve(this.#path));
    rmSync(this.#path, { force: true });
  }
}

function tryLink(draft: string, path: string): boolean {
  try {
    linkSync(draft, path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    // The file system has no hard links. Accept the short race between checking and writing.
    if (findHolder(path) !== null) return false;
    writeFileSync(path, readFileSync(draft));
    return true;
  }
}

/** Returns null if the lock is missing or stale. */
function findHolder(path: string): Owner | null {
  let owner: Owner;
  let ageMs: number;
  try {
    owner = JSON.parse(readFileSync(path, 'utf8')) as Owner;
    ageMs = Date.now() - statSync(path).mtimeMs;
  } catch {
    return null;
  }
  if (owner.host !== hostname()) return ageMs < STALE_AFTER_MS ? owner : null;
  if (owner.pid === process.pid) return heldLocks.has(resolve(path)) ? owner : null;
  return isAlive(owner.pid) && readStartTime(owner.pid) === owner.started ? owner : null;
}

/** Removes a stale lock by renaming it, so that only one of two competing processes succeeds. */
function removeStale(path: string, draft: string): void {
  try {
    renameSync(path, `${draft}.stale`);
  } catch {
    return;
  }
  // Another process may have taken the lock since the check. If so, put it back.
  if (findHolder(`${draft}.stale`) !== null) tryLink(`${draft}.stale`, path);
  rmSync(`${draft}.stale`, { force: true });
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Returns null on systems without /proc. */
function readStartTime(pid: number): string | null {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return fields.slice(fields.lastIndexOf(')') + 2).split(' ')[19] ?? null;
  } catch {
    return null;
  }
}

function refresh(path: string): void {
  try {
    const now = new Date();
    utimesSync(path, now, now);
  } catch {
    return;
  }
}
