import type { NodeEnv } from '../../../sim/engine/env.ts';
import type { DatabaseEngine } from './engine.ts';

interface Kept {
  readonly engine: DatabaseEngine;
  /** Of the run that uses it, or was the last to. */
  run: object;
  node: string;
}

/** Starting an engine takes seconds, going back to its beginning far less: runs that follow each other use the same. `Run`: what stands for one. */
export class Engines<Run extends object> {
  readonly #kept = new Map<string, Kept[]>();
  /** Nothing here keeps a run in memory. */
  readonly #runs = new WeakMap<Run, object>();

  /** The engine of this node in this run. `kind`: those of one kind can take each other's place. */
  of(run: Run, env: NodeEnv, kind: string, start: () => DatabaseEngine): DatabaseEngine {
    const known = this.#runs.get(run) ?? {};
    this.#runs.set(run, known);
    const alike = this.#kept.get(kind) ?? [];
    this.#kept.set(kind, alike);
    const own = alike.find((kept) => kept.run === known && kept.node === env.name);
    if (own !== undefined) return own.engine;
    if (env.incarnation > 1)
      throw new Error(
        'another simulation has taken the database of this one: let them run one after the other',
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
