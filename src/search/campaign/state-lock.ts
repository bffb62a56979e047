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

import { CampaignError } from './seeds.ts';
import { makeFolder } from './make-folder.ts';

/** Who writes a state file. */
interface Owner {
  readonly pid: number;
  readonly host: string;
  /** When the process began, as its machine counts: a number is given to another process one day. */
  readonly started: string | null;
}

const REFRESH_MS = 10_000;
/** Of another machine nobody can ask whether the process lives: one that has been silent for this long does not. */
const SILENT_MS = 60_000;
const ownLocks = new Set<string>();

/**
 * One campaign writes a state file. The lock lies beside it, and binds only as long as its process lives: what was killed
 * leaves nothing to clean up.
 */
export class StateLock {
  readonly #path: string;
  readonly #timer: NodeJS.Timeout;

  private constructor(path: string) {
    this.#path = path;
    ownLocks.add(resolve(path));
    this.#timer = setInterval(() => {
      refresh(path);
    }, REFRESH_MS);
    this.#timer.unref();
  }

  /**
   * Null where no lock can be written: whether the state itself can is found out when it is.
   * @throws CampaignError when another campaign has the file.
   */
  static take(stateFile: string): StateLock | null {
    const path = `${stateFile}.lock`;
    const owner: Owner = { pid: process.pid, host: hostname(), started: startOf(process.pid) };
    const draft = `${path}.${owner.host}.${owner.pid}`;
    try {
      makeFolder(dirname(path));
      writeFileSync(draft, `${JSON.stringify(owner)}\n`);
    } catch {
      return null;
    }
    try {
      // A link appears whole or not at all, and never in the place of another.
      for (;;) {
        if (linked(draft, path)) return new StateLock(path);
        const holder = holderOf(path);
        if (holder !== null)
          throw new CampaignError(
            `${stateFile}: another campaign writes it, process ${holder.pid}${holder.host === owner.host ? '' : ` on ${holder.host}`}. ` +
              'Wait for its end or stop it, or name another file with --state (--no-state: none).',
          );
        removeStale(path, draft);
      }
    } finally {
      rmSync(draft, { force: true });
    }
  }

  release(): void {
    clearInterval(this.#timer);
    ownLocks.delete(resolve(this.#path));
    rmSync(this.#path, { force: true });
  }
}

function linked(draft: string, path: string): boolean {
  try {
    linkSync(draft, path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    // A file system without links: the small window between looking and writing is left open.
    if (holderOf(path) !== null) return false;
    writeFileSync(path, readFileSync(draft));
    return true;
  }
}

/** Null when nobody holds it. */
function holderOf(path: string): Owner | null {
  let owner: Owner;
  let silentMs: number;
  try {
    owner = JSON.parse(readFileSync(path, 'utf8')) as Owner;
    silentMs = Date.now() - statSync(path).mtimeMs;
  } catch {
    return null;
  }
  if (owner.host !== hostname()) return silentMs < SILENT_MS ? owner : null;
  if (owner.pid === process.pid) return ownLocks.has(resolve(path)) ? owner : null;
  return isAlive(owner.pid) && startOf(owner.pid) === owner.started ? owner : null;
}

/** Takes away what a dead process left; of two who do, one finds it gone. */
function removeStale(path: string, draft: string): void {
  try {
    renameSync(path, `${draft}.stale`);
  } catch {
    return;
  }
  // Between looking and taking it, another may have put up its own.
  if (holderOf(`${draft}.stale`) !== null) linked(`${draft}.stale`, path);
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

/** Null where the system does not say. */
function startOf(pid: number): string | null {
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
