import type { ApplyResult, KeyValueMachine } from '../key-value/index.ts';
import type { Value } from './value.ts';

/**
 * Stores the chosen values and executes them on the state machine in slot order (Lamport 2001, §3).
 */
export class Learner {
  readonly machine: KeyValueMachine;
  /** Chosen values by slot. There may be gaps, because slots can be chosen out of order. */
  readonly chosen: (Value | undefined)[] = [];
  /** All slots up to this one are chosen, learned and executed. */
  executed = 0;

  constructor(machine: KeyValueMachine) {
    this.machine = machine;
  }

  /** Records a chosen value. Returns false if the slot was already learned. */
  learn(slot: number, value: Value): boolean {
    if (this.chosen[slot] !== undefined) return false;
    this.chosen[slot] = value;
    return true;
  }

  /** Executes the chosen slots up to the first gap. */
  execute(done: (slot: number, value: Value, result: ApplyResult) => void): void {
    for (let slot = this.next(); slot !== null; slot = this.next()) {
      const value = this.chosen[slot]!;
      const result = this.machine.apply({ index: slot, ...value });
      this.executed = slot;
      done(slot, value, result);
    }
  }

  /** Returns the next slot to execute, or null if it has not been learned. */
  protected next(): number | null {
    const slot = this.executed + 1;
    return this.chosen[slot] === undefined ? null : slot;
  }
}
