import alea from 'seedrandom/lib/alea.js';

export interface AleaState {
  readonly c: number;
  readonly s0: number;
  readonly s1: number;
  readonly s2: number;
}

/**
 * The Alea generator of `seedrandom`. The package keeps its state in a closure, where a field
 * snapshot cannot see it, so `explore` calls {@link getState} and {@link setState}.
 */
export class Alea {
  #generator: ReturnType<typeof alea>;

  constructor(seed: string) {
    this.#generator = alea(seed, { state: true });
  }

  /** Returns a multiple of 2^-32 in [0, 1). */
  next(): number {
    return this.#generator();
  }

  getState(): AleaState {
    return this.#generator.state();
  }

  setState(state: AleaState): void {
    const { c, s0, s1, s2 } = this.getState();
    // The package can only set the state of a new generator, and creating one is slow.
    if (c === state.c && s0 === state.s0 && s1 === state.s1 && s2 === state.s2) return;
    this.#generator = alea('', { state });
  }
}
