import type { Dialect, Operation } from '../../history/index.ts';
import type { Anomaly, Fact } from '../verdict/fact.ts';
import type { Untested } from '../verdict/untested.ts';

/** One violation of a workload's invariants. */
export interface Finding {
  /** The type of violation, such as `lost`, `duplicated` or `wrong total`. */
  readonly kind: string;
  readonly sentence: string;
  /** Further explanation, if the summary is not enough. */
  readonly because: readonly string[];
  /** Indices of the few operations that show the violation. */
  readonly operations: readonly number[];
  /** The summary as structured data. */
  readonly anomaly: Anomaly;
  readonly reasons: readonly Fact[];
}

/** The result of checking a workload's invariants on one object. */
export interface WorkloadResult {
  /** A phrase that completes "checked by ..." in the output. */
  readonly procedure: string;
  /** The violations. Empty if the invariants hold. */
  readonly findings: readonly Finding[];
  /** Observations that are not violations. */
  readonly notes: readonly string[];
  /** The reason why the check is inconclusive, if it is. Findings are reported regardless. */
  readonly undecided?: string | undefined;
  /** Unlike `undecided`, one on any key makes the history inconclusive. */
  readonly possibleViolation?: string | undefined;
  /**
   * Set if the invariants hold only because no result could have been wrong. Findings and
   * `undecided` take precedence.
   */
  readonly untested?: Untested | undefined;
}

/** Whether one client made both operations, and `a` had ended when `b` began. */
export type ClientOrder = (a: Operation, b: Operation) => boolean;

export interface WorkloadOptions {
  readonly precedesInClient: ClientOrder;
  /** Whether the history does not say which client made some operation. */
  readonly lacksClients: boolean;
  /** The state before the first operation, if it is known, such as a bank's total or balances. */
  readonly initial?: unknown;
  readonly allowNegative?: boolean | undefined;
  /** The meaning of a read of null in this history. */
  readonly nilRead?: Dialect['nilRead'];
}

/** The values of the `initial` option that a model can start from. */
export interface InitialState {
  /** Completes "expected ..." in an error message. */
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
}

/** A kind of history that is checked against its own invariants instead of a consistency model. */
export interface Workload {
  readonly name: string;
  /** The supported operations. Any other operation is an error. */
  readonly functions: readonly string[];
  /**
   * The initial states that the workload accepts. If it is undefined, the `initial` option is
   * rejected.
   */
  readonly initial?: InitialState;
  /** Set if an invariant depends on which client made an operation. */
  readonly needsClients?: true;
  /**
   * Returns a description of the expected shape if the operation's values are malformed, and
   * otherwise undefined.
   */
  validate?(operation: Operation): string | undefined;
  check(operations: readonly Operation[], options: WorkloadOptions): WorkloadResult;
}

/** Whether `a` completed before `b` was invoked. */
export const precedes = (a: Operation, b: Operation): boolean => a.complete < b.invoke;

export const isOk = (op: Operation): boolean => op.status === 'ok';
export const isFailed = (op: Operation): boolean => op.status === 'fail';
