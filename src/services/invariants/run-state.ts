import type { Simulation, ContextKey } from '../../sim/index.ts';
import type { Check } from './parse-checks.ts';
import type { FailedAssertion } from '../../scenario/run/evidence.ts';
import type { NodeActivity } from '../runtime/index.ts';

/** A call of a function of the context, such as `sql` or `http.get`. */
export interface CheckRead {
  readonly name: string;
  readonly args: readonly unknown[];
  /** The event in which the call returned or failed. */
  endEvent?: number;
  result?: unknown;
}

/** The result of evaluating a check once. */
export interface Attempt extends Pick<FailedAssertion, 'compared' | 'lastRead'> {
  /**
   * `failed` means that the system violates the check, and `error` that the check itself went
   * wrong. An `empty` check passed, but it examined nothing.
   */
  readonly result: 'passed' | 'failed' | 'error' | 'empty';
  readonly message: string;
  /** The compared values and the last query, one sentence each. */
  readonly details: readonly string[];
  /** The stack frames of the user's code. */
  readonly frames: readonly string[];
  readonly reads: readonly CheckRead[];
  /** Tells the assertions of one check apart, such as ` at line 14`. */
  readonly site?: string;
  /** The same in a form that survives an edit: the full stack frames, or the returned message. */
  readonly origin?: readonly string[] | string;
}

/** The last attempt of a check. */
export interface Outcome extends Attempt {
  readonly attempts: number;
  /** Whether the last attempts failed with different values. */
  readonly wasChanging: boolean;
  readonly firstUs: number;
  readonly lastUs: number;
  readonly event: number;
}

/** The invariants of one run, and their outcomes so far. */
export interface InvariantRun {
  readonly checks: readonly Check[];
  /** It has no entry for a check whose deadline had not expired when the run ended. */
  readonly outcomes: Map<string, Outcome>;
  /** The clients, which stop before the checks run. */
  readonly clients: Map<number, NodeActivity>;
  /** In `checking`, the first client's node runs the checks. */
  phase: 'clients' | 'stopping' | 'checking';
}

const INVARIANT_RUN: ContextKey<InvariantRun> = Symbol('invariant run');

/** The checks of a clients file follow those of the options, once the first client has loaded it. */
export function registerChecks(simulation: Simulation, checks: readonly Check[]): void {
  if (checks.length > (simulation.context.get(INVARIANT_RUN)?.checks.length ?? 0))
    simulation.context.set(INVARIANT_RUN, {
      checks,
      outcomes: new Map(),
      clients: new Map(),
      phase: 'clients',
    });
}

export function findInvariantRun(simulation: Simulation): InvariantRun | undefined {
  return simulation.context.get(INVARIANT_RUN);
}
