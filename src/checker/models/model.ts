import type { Dialect } from '../../history/history.ts';

/** How an operation ended, as far as its effect on the object goes. */
type Outcome =
  /** It took effect, and answered `output`. */
  | 'ok'
  /** It was carried out but declined, and tells something about the state (a compare-and-set that found another value). */
  | 'refused'
  /** Nobody knows whether it took effect; `output` is undefined. */
  | 'unknown';

/** One operation as a sequential specification sees it. Values are plain data; do not change them. */
export interface Call {
  readonly f: string;
  readonly process: number | string;
  /** `undefined` when the operation has no key. */
  readonly key: unknown;
  readonly input: unknown;
  /** `undefined` when the answer is not known: any answer will do. */
  readonly output: unknown;
  readonly outcome: Outcome;
}

/**
 * A sequential specification: how one object behaves when operations run one at a time. States are
 * immutable plain data. Write one to check a data type of your own.
 */
export interface Model<S = unknown> {
  readonly name: string;
  /** The operations it knows; any other is reported, never passed over. */
  readonly functions: readonly string[];
  /** The state before the first operation, given the dialect's initial value. */
  init(initial: unknown): S;
  /** The state after the call, or `undefined` when the call cannot end like this in this state. Must be deterministic. */
  step(state: S, call: Call): S | undefined;
  /**
   * The same object for these calls alone, with states merged that none of them can tell apart; `undefined`: as it is.
   * Saves the searches states that nobody looks at.
   */
  telling?(calls: readonly Call[]): Model | undefined;
  /** A text that is equal for equal states; default: canonical JSON. */
  identity?(state: S): string;
  /** Whether the call never changes a state in which it is possible. Default: never. A wrong `true` makes wrong verdicts. */
  isPure?(call: Call): boolean;
  /** Whether the call is possible in every state. Default: not known to be. A wrong `true` makes wrong verdicts. */
  isTotal?(call: Call): boolean;
  /** Whether it is total and leaves the same state whatever was there before (an overwrite). Default: not known to. */
  isBlind?(call: Call): boolean;
  /**
   * Whether the call is possible in every state and answers nothing, and all calls for which this is true leave the same state
   * in whatever order they come (increments). Default: not known to. A wrong `true` makes wrong verdicts.
   */
  commutes?(call: Call): boolean;
  /** Whether the call looks at the state. A history in which nobody does shows nothing. Default: it does. */
  observes?(call: Call): boolean;
  /** Whether a failed operation was carried out and declined, instead of not having happened. Default: it did not happen. */
  refuses?(call: Call, error: string | null, dialect: Dialect): boolean;
  /** Operations with different partitions are on independent objects. Default: by key. `null`: one object for all. */
  readonly partition?: ((call: Call) => unknown) | null;
  /** What is wrong with the call's values, for the error message; `undefined` when they are of the right shape. */
  complaint?(call: Call): string | undefined;
  /** Whether `process` matters to `step` (a lock's owner). Default: no; equal operations of two processes are then interchangeable. */
  readonly byProcess?: boolean;
  /** Whether the initial value of a dialect applies (otherwise the object starts empty). Default: no. */
  readonly usesInitial?: boolean;
  /** What a client did and was told, as explanations say it after the client's name: `withdrew 50`. Default: as recorded. */
  describeCall?(call: Call): string;
  /** A state, as explanations say what an operation found: `a balance of 30`. Default: JSON. */
  describeState?(state: S): string;
}
