import type { Fault, TraceLevel } from '../../sim/index.ts';
import type { PlannedRun } from '../model/planned-run.ts';
import type { World } from './world.ts';

/** The causes of bad luck that a liveness phase does without. @internal */
export interface Relief {
  readonly stopsLoss: boolean;
  readonly limitsReaders: boolean;
}

/** The options of `runScenario()`. */
export interface RunOptions {
  /**
   * Any string. With services, a name such as `1.p12` selects a run of the systematic plan, and one
   * such as `1.e12` selects an experiment.
   */
  readonly seed: string;
  /**
   * How much of the trace to keep. `off` (the default) keeps only the hash; `full` also keeps
   * payloads.
   */
  readonly trace?: TraceLevel;
  /** Whether to check the protocol's invariants, features and idle state. Defaults to true. */
  readonly invariants?: boolean;
  /**
   * Checks the history only at the levels among these properties. The other levels get no verdict,
   * so the result cannot show that the run passes. @internal
   */
  readonly onlyLevels?: readonly string[];
  /** The exact faults to inject, in place of the scenario's scheduled and random faults. */
  readonly schedule?: readonly Fault[] | null;
  /** The planned run that `schedule` comes from. @internal */
  readonly plannedRun?: PlannedRun;
  /** Stops the run after this many events. The verdicts then cover only that part. */
  readonly untilEvent?: number;
  /** Whether to freeze messages when they are sent, to detect later mutation. */
  readonly freeze?: boolean;
  /**
   * Whether to check linearizability during the run, and stop at the first response that violates
   * it. Defaults to false: the history is checked after the run.
   */
  readonly stopAtViolation?: boolean;
  /**
   * Whether to repeat a passing run without its planted bug, to check that the bug was triggered.
   * Defaults to true, unless `untilEvent` is set.
   */
  readonly judgeBug?: boolean;
  /**
   * Whether to repeat the run without faults if a service exits after a restart. Defaults to true.
   */
  readonly judgeRestarts?: boolean;
  /** Set in the run that confirms a missed bound. It applies from the heal onward. @internal */
  readonly relief?: Relief;
  /** If a check needs a further run, this is called instead, and the check does without it. @internal */
  readonly onSkippedRerun?: () => void;
  /** Leaves the scenario's `checks`, and the confirmation of a missed bound, to the caller. @internal */
  readonly defersChecks?: boolean;
  /**
   * Saves the work that no verdict needs. The events, hash and verdicts are the same, but the metrics
   * include the final writes, and the history suits only the run's own checkers. Defaults to false.
   */
  readonly verdictsOnly?: boolean;
  /**
   * Called with the world before the first event, to attach observers. Changing the world changes
   * the run.
   */
  readonly prepare?: (world: World) => void;
  /** Like `prepare`, but for every simulation of an experiment, not only the disturbed one. @internal */
  readonly prepareAll?: (world: World) => void;
}
