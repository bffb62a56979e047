import type { StepEffect } from './explored-cluster.ts';
import type { SeenNode } from './look.ts';
import { mixWord, type Lanes } from './mix.ts';

/** What a step led to when it was executed, with the hash of what decided that. */
export interface KnownStep extends Lanes {
  readonly effect: StepEffect;
  /** The node that took it, thereafter. */
  readonly actor: SeenNode;
  readonly monitor: Lanes;
  readonly learned: number;
}

/** A small integer, which a map finds faster than a long one. Of two steps in one place the later one is kept. */
const placeOf = ({ a }: Lanes): number => a >> 1;

/** So many are kept at least: those asked for last. */
const KEPT = 250_000;

/**
 * What steps led to, by what decided it: the same message, timer or crash makes the same of a node that was given the same, under
 * invariants that remember the same, whatever the other nodes did meanwhile.
 */
export class KnownSteps {
  #young = new Map<number, KnownStep>();
  #old: ReadonlyMap<number, KnownStep> = new Map();

  /** `steps`: the how-many-th step of its story it is, and so at what time. */
  find(cause: Lanes, steps: number): KnownStep | null {
    const known = this.#find(cause);
    return known?.effect.isTimed === true ? this.#find(mixWord(cause, steps)) : known;
  }

  add(cause: Lanes, steps: number, known: Omit<KnownStep, keyof Lanes>): void {
    this.#add(cause, known);
    if (known.effect.isTimed) this.#add(mixWord(cause, steps), known);
  }

  #find(cause: Lanes): KnownStep | null {
    const key = placeOf(cause);
    let known = this.#young.get(key);
    if (known === undefined) {
      known = this.#old.get(key);
      if (known !== undefined) this.#keep(key, known);
    }
    return known?.a === cause.a && known.b === cause.b ? known : null;
  }

  #add(cause: Lanes, known: Omit<KnownStep, keyof Lanes>): void {
    this.#keep(placeOf(cause), { a: cause.a, b: cause.b, ...known });
  }

  #keep(key: number, known: KnownStep): void {
    if (this.#young.size >= KEPT) {
      this.#old = this.#young;
      this.#young = new Map();
    }
    this.#young.set(key, known);
  }
}
