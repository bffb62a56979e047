import type { NodeEnv } from '../../sim/engine/env.ts';
import type { Machines } from './machines.ts';
import { SharedRealm } from './shared-realm.ts';
import { ServiceProcess, type ServiceStart } from './service-process.ts';

/** Packages collect what each start registers with them, so memory stays flat only with a limit. */
const MAX_STARTS = 20;

interface Kept {
  readonly process: ServiceProcess;
  readonly starts: number;
}

/**
 * Starts processes for many runs of one thread, one after the other: who was started in an earlier run in the same way starts again with
 * the packages that it has loaded, since most of a short run's time is their loading. A package may keep something from run to run that
 * makes the next one another, so such runs only search: what is told of a seed comes from processes that load everything anew.
 */
export class KeptProcesses {
  /** It knows which globals the packages have assigned. */
  realm: SharedRealm = new SharedRealm();
  readonly #idle = new Map<string, Kept>();
  #running = new Map<string, Kept>();
  /** Whether a process of the run under way has been in an earlier one. */
  isReused = false;

  /** The next run begins; what the last one left is free. */
  beginRun(): void {
    for (const [key, kept] of this.#running)
      if (kept.starts < MAX_STARTS && kept.process.isReusable) this.#idle.set(key, kept);
    this.#running = new Map();
    this.isReused = false;
  }

  /** From now on as if there had been no run. */
  forget(): void {
    this.realm = new SharedRealm();
    this.#idle.clear();
    this.#running.clear();
  }

  start(machines: Machines, env: NodeEnv, start: ServiceStart): ServiceProcess {
    const { main, ...rest } = start;
    const key = JSON.stringify([env.name, env.incarnation, rest]);
    const kept = this.#idle.get(key);
    this.#idle.delete(key);
    if (kept !== undefined) this.isReused = true;
    const process =
      kept?.process.startAgain(machines, env, main) ?? new ServiceProcess(machines, env, start);
    this.#running.set(key, { process, starts: (kept?.starts ?? 0) + 1 });
    return process;
  }
}
