import type { NodeEnv } from '../../../sim/engine/env.ts';
import type { DatabaseEngine } from './engine.ts';

interface Kept {
  readonly engine: DatabaseEngine;
  /** Token of the run that is using the engine or used it last. */
  run: object;
  node: string;
}

/**
 * A pool of engines that consecutive runs share, because starting an engine takes seconds and
 * resetting it is much faster. `Run` is an object that identifies a run.
 */
export class Engines<Run extends object> {
  readonly #kept = new Map<string, Kept[]>();
  /** Maps runs to tokens, so that the pool does not keep a run in memory. */
  readonly #runs = new WeakMap<Run, object>();

  /**
   * Returns the engine of this node in this run. Engines of the same `kind` are interchangeable.
   */
  of(run: Run, env: NodeEnv, kind: string, start: () => DatabaseEngine): DatabaseEngine {
    const known = this.#runs.get(run) ?? {};
    this.#runs.set(run, known);
    const alike = this.#kept.get(kind) ?? [];
    this.#kept.set(kind, alike);
    const own = alike.find((kept) => kept.run === known && kept.node === env.name);
    if (own !== undefined) return own.engine;
    if (env.incarnation > 1)
      throw new Error(
        "another simulation took over this simulation's database. Run simulations that use a database one at a time",
      );
    const free = alike.find((kept) => kept.run !== known);
    if (free !== undefined) {
      Object.assign(free, { run: known, node: env.name });
      return free.engine;
    }
    const engine = start();
    alike.push({ engine, run: known, node: env.name });
    return engine;
  }
}
