import type { Dialect, Operation } from '../../history/history.ts';
import type { Anomaly, Fact } from '../verdict/fact.ts';
import type { Untested } from '../verdict/untested.ts';

/** One thing that went wrong, as a plain fact. */
export interface Finding {
  /** `lost`, `duplicated`, `wrong total`, ...: equal for findings of one kind. */
  readonly kind: string;
  readonly sentence: string;
  /** What makes it so, if the sentence does not say it all. */
  readonly because: readonly string[];
  /** Indices of the few operations that show it. */
  readonly operations: readonly number[];
  /** The sentence and its reasons, as data. */
  readonly anomaly: Anomaly;
  readonly reasons: readonly Fact[];
}

/** What the rules of a workload say about the operations of one object. */
export interface Judgement {
  /** What was looked at, for the line that says how it was judged. */
  readonly procedure: string;
  /** Empty: the rules hold. */
  readonly findings: readonly Finding[];
  /** What is no violation, and worth knowing. */
  readonly notes: readonly string[];
  /** Why nothing could be judged, if so. Findings count nevertheless. */
  readonly undecided?: string | undefined;
  /** Set if the rules hold only because no result could have been wrong. Findings and `undecided` take precedence. */
  readonly untested?: Untested | undefined;
}

export interface WorkloadOptions {
  /** The state before the first operation, if it is known: a bank's total or balances. */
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

/** A workload that is judged by rules of its own, not as a data type under a consistency. */
export interface Workload {
  readonly name: string;
  /** Operations it knows; any other is refused, never passed over. */
  readonly functions: readonly string[];
  /** Absent if the workload has no initial state. The `initial` option is then rejected. */
  readonly initial?: InitialState;
  /** What is wrong with an operation's values; `undefined` when they have the right shape. */
  complaint?(operation: Operation): string | undefined;
  judge(operations: readonly Operation[], options: WorkloadOptions): Judgement;
}

/** Whether `a` had ended before `b` began. */
export const precedes = (a: Operation, b: Operation): boolean => a.complete < b.invoke;

/** Whether the operation took effect for certain, maybe, or not at all. */
export const isOk = (op: Operation): boolean => op.status === 'ok';
export const isFailed = (op: Operation): boolean => op.status === 'fail';
