/** The result of {@link Machine.step} for an action that is impossible in the given state. */
export const IMPOSSIBLE = -1;

/**
 * A deterministic state machine whose states and actions are small non-negative integers. An action
 * is an operation with its argument and, if known, its result.
 */
export interface Machine {
  /** Returns the state after the action, or {@link IMPOSSIBLE}. */
  step(state: number, action: number): number;
  /** Whether the action is read-only, like a read or a cas whose comparison failed. */
  isPure(action: number): boolean;
  /** Whether the action is possible in every state. */
  isTotal(action: number): boolean;
  /**
   * Whether the action is a blind write: always possible, with a resulting state that does not
   * depend on the previous one.
   */
  isBlind(action: number): boolean;
  /**
   * Whether the action is always possible and commutes with all other such actions, like an
   * increment.
   */
  commutes?(action: number): boolean;
  /** The approximate memory used by the machine's caches. Undefined if it is negligible. */
  readonly bytes?: number;
  /** Decodes a state for display, if the machine supports that. */
  stateValue?(state: number): unknown;
  /**
   * Set if the machine is a register, which enables goal-directed pruning (see `RegisterGoals`).
   */
  readonly register?: RegisterActions;
}

/**
 * The kinds of register actions. `READ` expects `from`, `WRITE` stores `to`, `CAS` does both, and
 * `OTHER` (a failed comparison) expects any value except `from`.
 */
export const READ = 0;
export const WRITE = 1;
export const CAS = 2;
export const OTHER = 3;

export interface RegisterActions {
  kind(action: number): number;
  /** Returns the value that the action expects. It is meaningless for `WRITE`. */
  from(action: number): number;
  /** Returns the value that the action stores. It is meaningless for `READ` and `OTHER`. */
  to(action: number): number;
}
