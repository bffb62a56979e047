import { CAS, OTHER, WRITE } from './machine.ts';
import type { RegisterActions } from './machine.ts';
import { CRASH, lowestSlot, USED } from './open-operations.ts';
import type { OpenOperations } from './open-operations.ts';

/**
 * For a register, the values that open operations wait for: what reads and compare-and-sets demand, closed backwards over
 * the compare-and-sets that lead there. Passing through any other value only makes sense to be overwritten at once, and
 * such a configuration is never better than the one without it.
 */
export class RegisterGoals {
  readonly #open: OpenOperations;
  readonly #register: RegisterActions;
  /** Of the configuration that was looked at last; the first `count` entries are valid. */
  readonly #values: number[] = [];
  #count = 0;
  /** Compare-and-sets that it may still use. */
  readonly #sources: number[] = [];

  constructor(open: OpenOperations, register: RegisterActions) {
    this.#open = open;
    this.#register = register;
  }

  /** Finds the values of one configuration; false when everything may help. */
  find(data: Int32Array, base: number, goal: number): boolean {
    const { words, pending, slotAction, crash, crashActions, crashAvailable } = this.#open;
    const register = this.#register;
    const sources = this.#sources;
    let sourceCount = 0;
    this.#count = 0;
    for (let word = 0; word < words; word++) {
      const spared = data[base + USED + words + word]!;
      for (let left = pending[word]! & ~data[base + USED + word]!; left !== 0; left &= left - 1) {
        const slot = lowestSlot(word, left);
        const action = slotAction[slot]!;
        const kind = register.kind(action);
        if (kind === CAS) sources[sourceCount++] = action;
        if (kind === WRITE || ((spared & (1 << slot)) !== 0 && slot !== goal)) continue;
        // Free and refused here: the register holds the very value it must differ from, so any change may help.
        if (kind === OTHER) return false;
        this.#add(register.from(action));
      }
    }
    const counts = crash.counts(data[base + CRASH]!);
    for (let kind = 0; kind < crashActions.length; kind++) {
      const action = crashActions[kind]!;
      if (register.kind(action) !== CAS) continue;
      const taken = kind < counts.length ? counts[kind]! : 0;
      if (taken < crashAvailable[kind]!) sources[sourceCount++] = action;
    }
    // The list grows while it is walked: each value is followed back once.
    for (let next = 0; next < this.#count; next++) {
      const value = this.#values[next]!;
      for (let at = 0; at < sourceCount; at++)
        if (register.to(sources[at]!) === value) this.#add(register.from(sources[at]!));
    }
    return true;
  }

  /** Whether using this action can help; `owed`: it must take effect before its own completion. */
  admits(action: number, owed: boolean): boolean {
    if (this.#has(this.#register.to(action))) return true;
    // A write that nobody looks at is better spared by the write after it; a cas that is owed has no such way out.
    return owed && this.#register.kind(action) === CAS;
  }

  #has(value: number): boolean {
    for (let at = 0; at < this.#count; at++) if (this.#values[at] === value) return true;
    return false;
  }

  #add(value: number): void {
    if (!this.#has(value)) this.#values[this.#count++] = value;
  }
}
