// Overview: The sequential specifications that histories are checked against. This file defines the
// `Model` interface, which users also implement, and catalogue.ts lists the built-in data types.
// specification.ts validates user-defined models as they run. specialize-log.ts and
// kv-store.ts shrink the search by merging states that no read can distinguish.

import type { Fact } from '../verdict/fact.ts';
import type { Dialect } from '../../history/index.ts';

/** The outcome of an operation, as it affects the object. */
type Outcome =
  /** The operation took effect and returned `output`. */
  | 'ok'
  /**
   * The operation ran but was rejected, which reveals something about the state, like a
   * compare-and-set that found another value.
   */
  | 'refused'
  /** The operation may or may not have taken effect, and `output` is undefined. */
  | 'unknown';

/**
 * One operation as a sequential specification receives it. The values are plain data and must not
 * be modified.
 */
export interface Call {
  readonly f: string;
  readonly process: number | string;
  /** Undefined if the operation has no key. */
  readonly key: unknown;
  readonly input: unknown;
  /** The result. If it is undefined, the result is unknown and the model must accept any. */
  readonly output: unknown;
  readonly outcome: Outcome;
}

/**
 * A sequential specification, which defines how one object behaves when operations run one at a
 * time. States are immutable plain data. Implement it to check your own data type.
 */
export interface Model<S = unknown> {
  readonly name: string;
  /** The supported operation names. Any other operation in a history is an error. */
  readonly functions: readonly string[];
  /**
   * Returns the state before the first operation, given the `initial` option or the format's
   * default.
   */
  init(initial: unknown): S;
  /**
   * Returns the state after the call, or undefined if the call cannot have its recorded result in
   * this state. It must be deterministic.
   */
  step(state: S, call: Call): S | undefined;
  /**
   * An optimization: returns a model specialized for these calls, which merges the states that none
   * of them can distinguish. Return undefined to use this model.
   */
  telling?(calls: readonly Call[]): Model | undefined;
  /** Returns a string that is equal for equal states. Defaults to canonical JSON. */
  identity?(state: S): string;
  /**
   * Whether the call is read-only. Defaults to false. Wrongly returning true causes wrong verdicts.
   */
  isPure?(call: Call): boolean;
  /**
   * Whether the call is possible in every state. Defaults to false. Wrongly returning true causes
   * wrong verdicts.
   */
  isTotal?(call: Call): boolean;
  /**
   * Whether the call is a blind write: always possible, with a resulting state that does not depend
   * on the previous one. Defaults to false.
   */
  isBlind?(call: Call): boolean;
  /**
   * Whether the call is always possible, returns nothing and commutes with all other such calls,
   * like an increment. Defaults to false. Wrongly returning true causes wrong verdicts.
   */
  commutes?(call: Call): boolean;
  /**
   * Whether the call's result depends on the state. A history without such a call is reported as
   * not exercised. Defaults to true.
   */
  observes?(call: Call): boolean;
  /**
   * Whether a failed operation ran and was rejected, as opposed to never running. Defaults to
   * false.
   */
  refuses?(call: Call, error: string | null, dialect: Dialect): boolean;
  /**
   * Assigns each call to an independent object. Defaults to the call's key. Set it to `null` to use
   * one object for all calls.
   */
  readonly partition?: ((call: Call) => unknown) | null;
  /**
   * Validates the call's values. Returns the expected shape for the error message, or undefined if
   * they are valid.
   */
  complaint?(call: Call): string | undefined;
  /**
   * Whether `step` depends on `process`, as for a lock's owner. By default the checker detects it.
   * False makes equal calls from different processes interchangeable, so if it is wrong, the
   * verdicts are.
   */
  readonly byProcess?: boolean;
  /**
   * Whether the model uses the initial value. Defaults to false, for an object that starts empty.
   */
  readonly usesInitial?: boolean;
  /**
   * Describes a call and its result for explanations, as a phrase that follows the client's name:
   * `withdrew 50`. Defaults to the recorded values.
   */
  describeCall?(call: Call): string;
  /** `describeCall` as data, for built-in models whose texts are translated. @internal */
  createCallFact?(call: Call): Fact;
  /** Describes a state for explanations: `a balance of 30`. Defaults to JSON. */
  describeState?(state: S): string;
}
