import type { ApplyResult, KeyValueMachine } from '../key-value/index.ts';
import type { Value } from './value.ts';

/** What a server knows to be decided, and the state machine that executes it in the order of the slots (Lamport 2001, §3). */
export class Learner {
  readonly machine: KeyValueMachine;
  /** By slot; there may be gaps: a slot can be decided before the one in front of it. */
  readonly chosen: (Value | undefined)[] = [];
  /** Every slot up to here is decided, known and executed. */
  executed = 0;

  constructor(machine: KeyValueMachine) {
    this.machine = machine;
  }

  /** False: it was known. */
  learn(slot: number, value: Value): boolean {
    if (this.chosen[slot] !== undefined) return false;
    this.chosen[slot] = value;
    return true;
  }

  /** Executes what can be executed: up to the first gap. */
  execute(done: (slot: number, value: Value, result: ApplyResult) => void): void {
    for (let slot = this.next(); slot !== null; slot = this.next()) {
      const value = this.chosen[slot]!;
      const result = this.machine.apply({ index: slot, ...value });
      this.executed = slot;
      done(slot, value, result);
    }
  }

  /** The slot to execute next; null: it is not decided, or not known. */
  protected next(): number | null {
    const slot = this.executed + 1;
    return this.chosen[slot] === undefined ? null : slot;
  }
}
