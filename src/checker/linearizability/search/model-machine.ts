import { canonicalJson } from '../../../history/index.ts';
import type { Call, Model } from '../../models/model.ts';
import { IMPOSSIBLE, type Machine } from './machine.ts';

/** The maximum number of cached transitions. Further ones are recomputed each time. */
const MAX_CACHED_TRANSITIONS = 4_000_000;
const BYTES_PER_STATE = 240;
const BYTES_PER_TRANSITION = 80;

/**
 * Adapts a {@link Model} to a `Machine` by interning its states and calls and memoizing its
 * transitions.
 */
export class ModelMachine implements Machine {
  readonly #model: Model;
  readonly #states: unknown[] = [];
  readonly #stateNumbers = new Map<string, number>();
  readonly #calls: Call[] = [];
  readonly #callNumbers = new Map<string, number>();
  readonly #pure: boolean[] = [];
  readonly #total: boolean[] = [];
  readonly #blind: boolean[] = [];
  readonly #commuting: boolean[] = [];
  readonly #next = new Map<number, number>();
  readonly #actionLimit: number;
  #bytes = 0;

  /** `actionLimit` is an upper bound on the number of distinct actions. */
  constructor(model: Model, actionLimit: number) {
    this.#model = model;
    this.#actionLimit = actionLimit;
  }

  get bytes(): number {
    return this.#bytes + BYTES_PER_TRANSITION * this.#next.size;
  }

  /** Interns a state and returns its number. */
  state(state: unknown): number {
    const name = this.#model.identity?.(state) ?? canonicalJson(state);
    let number = this.#stateNumbers.get(name);
    if (number === undefined) {
      number = this.#states.length;
      this.#states.push(state);
      this.#stateNumbers.set(name, number);
      // Two bytes per character for the key, and about as much again for the state itself.
      this.#bytes += BYTES_PER_STATE + 4 * name.length;
    }
    return number;
  }

  /**
   * Interns a call and returns its action number. Calls that the model cannot distinguish share a
   * number.
   */
  action(call: Call): number {
    const { f, outcome, key, input, output } = call;
    const process = this.#model.byProcess === true ? call.process : undefined;
    const name = `${encode(f)} ${outcome} ${encode(process)} ${encode(key)} ${encode(input)} ${encode(output)}`;
    let number = this.#callNumbers.get(name);
    if (number === undefined) {
      number = this.#calls.length;
      this.#calls.push(call);
      this.#callNumbers.set(name, number);
      this.#pure.push(this.#model.isPure?.(call) ?? false);
      this.#total.push(this.#model.isTotal?.(call) ?? false);
      this.#blind.push(this.#model.isBlind?.(call) ?? false);
      this.#commuting.push(this.#model.commutes?.(call) ?? false);
    }
    return number;
  }

  step(state: number, action: number): number {
    const transition = state * this.#actionLimit + action;
    let next = this.#next.get(transition);
    if (next === undefined) {
      const after = this.#model.step(this.#states[state], this.#calls[action]!);
      next = after === undefined ? IMPOSSIBLE : this.state(after);
      if (this.#next.size < MAX_CACHED_TRANSITIONS) this.#next.set(transition, next);
    }
    return next;
  }

  /**
   * Applies an action while ignoring its recorded result. If it is impossible even then, the state
   * is unchanged.
   */
  stepIgnoringResult(state: number, action: number): number {
    const call: Call = { ...this.#calls[action]!, output: undefined, outcome: 'unknown' };
    const after = this.#model.step(this.#states[state], call);
    return after === undefined ? state : this.state(after);
  }

  isPure(action: number): boolean {
    return this.#pure[action]!;
  }

  isTotal(action: number): boolean {
    return this.#total[action]!;
  }

  isBlind(action: number): boolean {
    return this.#blind[action]!;
  }

  commutes(action: number): boolean {
    return this.#commuting[action]!;
  }

  /** The number of cached states, calls and transitions. */
  get size(): number {
    return this.#states.length + this.#calls.length + this.#next.size;
  }

  /** Returns the call that an action number stands for. */
  call(action: number): Call {
    return this.#calls[action]!;
  }

  /** Returns the state that a state number stands for. */
  stateValue(state: number): unknown {
    return this.#states[state];
  }
}

/** Unlike canonical JSON alone, this tells a missing field from null. */
function encode(field: unknown): string {
  return field === undefined ? '' : canonicalJson(field);
}
