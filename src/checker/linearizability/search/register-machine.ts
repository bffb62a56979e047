import { ConfigTable } from './config-table.ts';
import { CAS, IMPOSSIBLE, OTHER, READ, WRITE } from './machine.ts';
import type { Machine, RegisterActions } from './machine.ts';

/** A small initial capacity, because small typed arrays are much cheaper to allocate. */
const FIRST_ACTIONS = 4;

/**
 * The state machine of a register whose states are value codes. It supports reads, writes,
 * compare-and-sets and failed comparisons.
 */
export class RegisterMachine implements Machine, RegisterActions {
  readonly register = this;
  readonly #kinds: number[] = [];
  readonly #froms: number[] = [];
  readonly #tos: number[] = [];
  readonly #known = new ConfigTable(3, FIRST_ACTIONS);
  readonly #lookupKey = new Int32Array(3);

  /**
   * Interns an action and returns its number. `from` or `to` is ignored if the kind does not use
   * it.
   */
  action(kind: number, from: number, to: number): number {
    const a = kind === WRITE ? 0 : from;
    const b = kind === READ || kind === OTHER ? a : to;
    const lookupKey = this.#lookupKey;
    lookupKey[0] = kind;
    lookupKey[1] = a;
    lookupKey[2] = b;
    const action = this.#known.intern(lookupKey, 0);
    if (action === this.#kinds.length) {
      this.#kinds.push(kind === CAS && a === b ? READ : kind);
      this.#froms.push(a);
      this.#tos.push(b);
    }
    return action;
  }

  /** The number of interned actions. */
  get size(): number {
    return this.#kinds.length;
  }

  step(state: number, action: number): number {
    const kind = this.#kinds[action];
    if (kind === WRITE) return this.#tos[action]!;
    const holds = state === this.#froms[action];
    if (kind === OTHER) return holds ? IMPOSSIBLE : state;
    return holds ? this.#tos[action]! : IMPOSSIBLE;
  }

  isPure(action: number): boolean {
    const kind = this.#kinds[action];
    return kind === READ || kind === OTHER;
  }

  isTotal(action: number): boolean {
    return this.#kinds[action] === WRITE;
  }

  isBlind(action: number): boolean {
    return this.#kinds[action] === WRITE;
  }

  kind(action: number): number {
    return this.#kinds[action]!;
  }

  from(action: number): number {
    return this.#froms[action]!;
  }

  to(action: number): number {
    return this.#tos[action]!;
  }
}
