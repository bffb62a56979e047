import type { StepEffect } from './explored-cluster.ts';
import type { NodeObservation } from './observe.ts';
import { mixWord, type HashPair } from './mix.ts';

/** The result of an executed step, with the hash of everything that determined it. */
export interface KnownStep extends HashPair {
  readonly effect: StepEffect;
  /** The state of the acting node after the step. */
  readonly actor: NodeObservation;
  readonly monitor: HashPair;
  readonly learned: number;
}

/** Small integers are faster as Map keys. If two steps collide, the later one is kept. */
const toCacheKey = ({ a }: HashPair): number => a >> 1;

/**
 * The size of each of the cache's two generations. At least this many recently used steps are kept.
 */
const GENERATION_SIZE = 250_000;

/**
 * Caches the results of steps by their cause. The same input has the same effect on a node with the
 * same input history and monitor state, whatever the other nodes did.
 */
export class KnownSteps {
  #young = new Map<number, KnownStep>();
  #old: ReadonlyMap<number, KnownStep> = new Map();

  /** `steps` is the step's position in its path, which determines its time. */
  find(cause: HashPair, steps: number): KnownStep | null {
    const known = this.#find(cause);
    return known?.effect.isTimed === true ? this.#find(mixWord(cause, steps)) : known;
  }

  add(cause: HashPair, steps: number, known: Omit<KnownStep, keyof HashPair>): void {
    this.#add(cause, known);
    if (known.effect.isTimed) this.#add(mixWord(cause, steps), known);
  }

  #find(cause: HashPair): KnownStep | null {
    const key = toCacheKey(cause);
    let known = this.#young.get(key);
    if (known === undefined) {
      known = this.#old.get(key);
      if (known !== undefined) this.#store(key, known);
    }
    return known?.a === cause.a && known.b === cause.b ? known : null;
  }

  #add(cause: HashPair, known: Omit<KnownStep, keyof HashPair>): void {
    this.#store(toCacheKey(cause), { a: cause.a, b: cause.b, ...known });
  }

  #store(key: number, known: KnownStep): void {
    if (this.#young.size >= GENERATION_SIZE) {
      this.#old = this.#young;
      this.#young = new Map();
    }
    this.#young.set(key, known);
  }
}
