import { IncarnationEnv, type NodeEnv } from '../../sim/index.ts';
import type { Machines } from './machines.ts';
import { SharedRealm } from './shared-realm.ts';
import { ServiceProcess, type ServiceStart } from './service-process.ts';

/**
 * Packages accumulate whatever each run registers with them, so reuse is limited to keep memory
 * usage flat.
 */
const MAX_STARTS = 20;
/** A node in a crash loop would otherwise fill the pool with one process for each restart. */
const MAX_BOOTS = 4;
/** An idle process keeps its last run alive, and through that run's processes the later runs too. */
const MAX_IDLE_RUNS = 8;

interface PoolEntry {
  readonly process: ServiceProcess;
  readonly paths: Machines['paths'];
  readonly starts: number;
  /** The number of the last run that used the process. */
  readonly run: number;
}

/**
 * A pool of processes that are reused across the runs of one thread. A process with the same start
 * configuration restarts with its packages already loaded, because loading them takes most of a
 * short run's time. A package may carry state between runs and change the result, so pooled runs
 * are used only for searching. Reported results always come from fresh processes.
 */
export class ProcessPool {
  /** The realm is reused too, because it tracks the globals that packages have assigned. */
  realm: SharedRealm = new SharedRealm();
  readonly #idle = new Map<string, PoolEntry>();
  #running = new Map<string, PoolEntry>();
  #run = 0;
  /** True if the current run uses a process from an earlier run. */
  isReused = false;

  /** Whether the top-level variables of packages are reset before a process is reused. */
  readonly resetsVariables: boolean;

  constructor(resetsVariables: boolean) {
    this.resetsVariables = resetsVariables;
  }

  /** Starts the next run and returns the previous run's processes to the pool. */
  beginRun(): void {
    for (const [key, pooled] of this.#running)
      if (pooled.starts < MAX_STARTS && pooled.process.isReusable) this.#idle.set(key, pooled);
    for (const [key, { run }] of this.#idle)
      if (this.#run - run > MAX_IDLE_RUNS) this.#idle.delete(key);
    this.#run += 1;
    this.#running = new Map();
    this.isReused = false;
  }

  /** Discards all pooled processes. */
  clear(): void {
    this.realm = new SharedRealm();
    this.#idle.clear();
    this.#running.clear();
  }

  start(machines: Machines, env: NodeEnv, start: ServiceStart): ServiceProcess {
    if (IncarnationEnv.hostOf(env).boots > MAX_BOOTS)
      return new ServiceProcess(machines, env, start);
    const { main, ...rest } = start;
    const key = JSON.stringify([env.name, env.incarnation, rest]);
    const idle = this.#idle.get(key);
    // Loaded packages remember their paths.
    const pooled = idle?.paths === machines.paths ? idle : undefined;
    this.#idle.delete(key);
    if (pooled !== undefined) this.isReused = true;
    const process =
      pooled?.process.reuse(machines, env, main) ??
      new ServiceProcess(machines, env, start).prepareForReuse();
    this.#running.set(key, {
      process,
      paths: machines.paths,
      starts: (pooled?.starts ?? 0) + 1,
      run: this.#run,
    });
    return process;
  }
}
