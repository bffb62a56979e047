import { describeCommand, type Command } from '../key-value/index.ts';

/** What a slot of the log may be decided to be. Made once by a leader, then shared by reference, never changed. */
export interface Value {
  /** Null: a no-op, which leaves the state as it is. */
  readonly command: Command | null;
  /** The wall clock of the leader that made it; the state machine's only notion of time. */
  readonly timeUs: number;
  /** The ballot in which it was first proposed: with the slot it tells this value from all others. */
  readonly madeIn: number;
}

/** A value in a slot, at the ballot of its proposal. */
export interface Proposal {
  readonly slot: number;
  readonly ballot: number;
  readonly value: Value;
}

export function valueText({ command }: Value): string {
  return command === null ? 'no-op' : describeCommand(command);
}

/** A copied value is as good as the shared one. */
export function sameValue(a: Value, b: Value): boolean {
  return a === b || (a.madeIn === b.madeIn && JSON.stringify(a) === JSON.stringify(b));
}
