import { IncarnationEnv, type NodeEnv, type NodeHost } from '../../../sim/index.ts';
import type { RecordedCall } from './call-recorder.ts';
import type { DatabaseEngine } from './engine.ts';

/** An engine keeps this many saved states, because each takes tens of megabytes. */
const MAX_SAVED_STATES = 8;

/** The committed contents of a database, which later runs can start from. */
export class SavedDatabase {
  readonly engine: DatabaseEngine;
  readonly #number: number;

  private constructor(engine: DatabaseEngine) {
    this.engine = engine;
    this.#number = saveCounts.get(engine) ?? 0;
    saveCounts.set(engine, this.#number + 1);
  }

  static save(engine: DatabaseEngine, nowUs: number): SavedDatabase {
    const saved = new SavedDatabase(engine);
    engine.save(saved.slot, nowUs);
    return saved;
  }

  /**
   * Repeats the calls from the start of a run to {@link save}. Returns null if the engine responds
   * differently now.
   */
  static rebuild(engine: DatabaseEngine, calls: readonly RecordedCall[]): SavedDatabase | null {
    const { recorder } = engine;
    if (recorder?.repeat(calls.slice(0, -1)) !== true) return null;
    const saved = new SavedDatabase(engine);
    recorder.call({ ...calls.at(-1)![0], slot: saved.slot });
    return saved;
  }

  get slot(): number {
    return this.#number % MAX_SAVED_STATES;
  }

  /** False once a later state has taken its slot. */
  get isAvailable(): boolean {
    return saveCounts.get(this.engine)! - this.#number <= MAX_SAVED_STATES;
  }

  /** Call this before the first event of the node's simulation. */
  restoreOn(host: NodeHost): void {
    initialStates.set(host, this);
  }
}

const saveCounts = new WeakMap<DatabaseEngine, number>();
const initialStates = new WeakMap<NodeHost, SavedDatabase>();

/** Returns the state that the node starts from, or undefined if it starts from its schema. */
export function findInitialState(env: NodeEnv): SavedDatabase | undefined {
  return initialStates.get(IncarnationEnv.hostOf(env));
}

/** Whether the node may use this engine: a saved state exists only in the engine that saved it. */
export function canUseEngine(env: NodeEnv, engine: DatabaseEngine): boolean {
  const own = findInitialState(env);
  if (own !== undefined) return own.engine === engine;
  const { hosts } = IncarnationEnv.hostOf(env).simulation;
  return hosts.every((host) => initialStates.get(host)?.engine !== engine);
}

/** Makes every state that the engine has saved unavailable. */
export function discardSavedStates(engine: DatabaseEngine): void {
  saveCounts.set(engine, Infinity);
}
