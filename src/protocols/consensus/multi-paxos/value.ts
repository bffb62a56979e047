import { factText } from '../../../util/index.ts';
import { describeCommand, type Command } from '../key-value/index.ts';

/** A value that can be chosen for a slot. It is immutable and shared by reference. */
export interface Value {
  /** Client command, or null for a no-op. */
  readonly command: Command | null;
  /** Wall-clock time of the leader that created the value. The state machine has no other clock. */
  readonly timeUs: number;
  /**
   * Ballot in which the value was first proposed. Together with the slot it identifies the value.
   */
  readonly madeIn: number;
}

/** A value proposed for a slot in a ballot. */
export interface Proposal {
  readonly slot: number;
  readonly ballot: number;
  readonly value: Value;
}

export function formatValue({ command }: Value): string {
  return command === null ? 'no-op' : factText(describeCommand(command));
}

/** Compares by content, because a value may have been copied. */
export function sameValue(a: Value, b: Value): boolean {
  return a === b || (a.madeIn === b.madeIn && JSON.stringify(a) === JSON.stringify(b));
}
