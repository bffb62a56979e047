import type { NodeEnv } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { DatabaseEngine } from './engine.ts';
import { canUseEngine, discardSavedStates } from './saved-databases.ts';
import { getSchemaDateMs } from './schema.ts';

interface PoolEntry<Engine> {
  readonly engine: Engine;
  /** The date at which the schema was loaded. */
  readonly dateMs: number;
  /** Token of the run that is using the engine or used it last. */
  run: object;
  node: string;
}

/**
 * A pool of engines that consecutive runs share, because starting an engine takes seconds and
 * resetting it is much faster. `Run` is an object that identifies a run.
 */
export class EnginePool<Run extends object, Engine extends DatabaseEngine = DatabaseEngine> {
  readonly #entries = new Map<string, PoolEntry<Engine>[]>();
  /** Maps runs to tokens, so that the pool does not keep a run in memory. */
  readonly #runs = new WeakMap<Run, object>();

  /**
   * Returns the engine of this node in this run. Engines of the same `kind` are interchangeable if
   * they loaded the same schema at the same date.
   */
  acquire(
    run: Run,
    env: NodeEnv,
    kind: string,
    schema: string,
    start: (dateMs: number) => Engine,
  ): Engine {
    const known = getOrCreate(this.#runs, run, () => ({}));
    const candidates = getOrCreate(this.#entries, `${kind}\n${schema}`, () => []);
    const current = candidates.find((entry) => entry.run === known && entry.node === env.name);
    if (current !== undefined) return current.engine;
    if (env.incarnation > 1)
      throw new Error(
        "another simulation took over this simulation's database. Run simulations that use a database one at a time",
      );
    const dateMs = getSchemaDateMs(env, schema);
    const free = candidates.find(
      (entry) => entry.run !== known && entry.dateMs === dateMs && canUseEngine(env, entry.engine),
    );
    if (free !== undefined) {
      Object.assign(free, { run: known, node: env.name });
      return free.engine;
    }
    disposeOtherDates(candidates, dateMs);
    const engine = start(dateMs);
    candidates.push({ engine, dateMs, run: known, node: env.name });
    return engine;
  }
}

/** Limits the memory of a campaign with several start dates. Most of its runs have the first one. */
function disposeOtherDates(entries: PoolEntry<DatabaseEngine>[], dateMs: number): void {
  for (const entry of [...entries]) {
    if (entry.engine.dispose === undefined || [dateMs, entries[0]!.dateMs].includes(entry.dateMs))
      continue;
    entries.splice(entries.indexOf(entry), 1);
    discardSavedStates(entry.engine);
    entry.engine.dispose();
  }
}
