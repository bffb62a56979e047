import type { ViolationSubject } from '../../protocols/index.ts';
import type { History } from '../../history/index.ts';
import type { Figure } from '../../protocols/index.ts';
import type {
  Checkpoint,
  Fault,
  FaultReport,
  NodeFailure,
  RunNote,
  Trace,
  UnsupportedFeature,
} from '../../sim/index.ts';
import type { Anomaly, Fact } from '../../checker/index.ts';
import type { QuorumCore } from './healing.ts';
import { COVERAGE } from '../model/property-names.ts';
import type { Declared, Scenario } from '../model/scenario.ts';
import type { ExperimentResult } from '../model/experiment.ts';
import type { PlannedRun } from '../model/planned-run.ts';
import type { World } from './world.ts';
import type { OperationCount } from '../metrics/operation-metrics.ts';
import type { Evidence } from './evidence.ts';

export type PropertyVerdict = 'holds' | 'violated' | 'inconclusive' | 'vacuous';

/** The `kind` of a reason that is a stack frame, and is printed without wrapping. */
export const STACK_FRAME = 'stack frame';

/** The place of a violation, in names that survive another seed and an unrelated edit. */
export interface FailurePlace {
  /** The requests involved, such as `POST /deposits`. */
  readonly route?: string;
  /** The data that differs, such as `balance in GET /account`, in sorted order. */
  readonly data?: readonly string[];
  /** After a fault, the fields that differ from a run that never sent the request. */
  readonly changed?: readonly string[];
  /** The fields that differ from a run without the fault or the overlap, also those of a Redis hash. */
  readonly wrong?: readonly string[];
  /** The service or the kind of node, without the number of its replica. */
  readonly service?: string;
  /** The service at the other end of the connection or call. */
  readonly peer?: string;
  /** The function that threw or made the call, without a line number. */
  readonly function?: string;
  /** The path in the project of each file that `function` names, such as `orders/route.js`. */
  readonly file?: string;
}

/** The verdict on one property of a run, with its explanation. */
export interface PropertyResult {
  readonly name: string;
  /**
   * The check that ran, if it differs from `name`. The property `linearizable` stands for a model's
   * default check, which can also be `serializable`, or the rules of a workload such as `bank`.
   */
  readonly checked?: string;
  readonly verdict: PropertyVerdict;
  readonly declared: Declared;
  /** The reason why the property was skipped. It is missing if the property was checked. */
  readonly notJudged?: string;
  /** Set if each violation of the property has an excuse. `notJudged` has the first. */
  readonly excused?: true;
  /** Set if the verdict is `inconclusive` because the check ended early. Another property says why. */
  readonly cutShort?: true;
  /** The violation as structured data. */
  readonly anomaly?: Anomaly;
  /** Tells this violation from others of its property. Defaults to the anomaly's kind alone. */
  readonly identity?: { readonly kind: string; readonly place: FailurePlace };
  /** Set if the violation happened before `event`, at which it was detected. @internal */
  readonly occurredUs?: number;
  /** Set for a failed assertion: its lines, such as ` at line 5`, or empty. @internal */
  readonly assertionSite?: string;
  /** The run's other violations of this property, one for each identity. */
  readonly further?: readonly PropertyResult[];
  /** The explanation as structured data. */
  readonly reasons?: readonly Fact[];
  /**
   * A one-sentence description of any verdict other than `holds`. For a violation it is the text of
   * {@link anomaly}.
   */
  readonly sentence: string;
  /**
   * The explanation, one sentence for each step. It is the text of {@link reasons}, if there are
   * any.
   */
  readonly because: readonly string[];
  /** The names of the nodes that violated the property, if the monitor knows them. */
  readonly nodes?: readonly string[];
  /** The subject of the violation, if it is more specific than its nodes. */
  readonly subject?: ViolationSubject;
  /** The history indexes of the operations that show the violation. */
  readonly operations: readonly number[];
  /** The event at which the violation was detected, or null if it has no single event. */
  readonly event: number | null;
  /**
   * The method that produced the verdict: `white box` for an invariant, or the checker's algorithm.
   */
  readonly procedure: string;
  /** It may contain secrets, so exports leave it out. @internal */
  readonly evidence?: Evidence;
}

interface RunTimings {
  /** Wall-clock milliseconds. Timings never affect a verdict or a hash. */
  readonly simulateMs: number;
  readonly checkMs: number;
}

/** The result of running one scenario with one seed. */
export interface RunResult {
  readonly scenario: Scenario;
  /** The seed, or the name of a planned run (`1.p12`) or of an experiment (`1.e12`). */
  readonly seed: string;
  /** Present if the schedule was taken from the systematic plan. @internal */
  readonly plannedRun?: PlannedRun;
  /** Present if the run is the disturbed simulation of an experiment. @internal */
  readonly experiment?: ExperimentResult;
  /** The 64-bit trace hash, as 16 hexadecimal digits. */
  readonly hash: string;
  readonly checkpoints: readonly Checkpoint[];
  readonly events: number;
  readonly virtualUs: number;
  readonly schedule: readonly Fault[];
  /** The servers that were healed after the fault phase, or null if all were. */
  readonly core: QuorumCore | null;
  readonly faults: readonly FaultReport[];
  readonly properties: readonly PropertyResult[];
  /** The metrics of the run. They are computed on first access. */
  readonly figures: readonly Figure[];
  readonly operations: ReadonlyMap<string, OperationCount>;
  readonly messages: { readonly sent: number; readonly delivered: number; readonly lost: number };
  readonly history: History;
  readonly failures: readonly NodeFailure[];
  /** Features that the run used and that are not simulated. Any entry makes it inconclusive. */
  readonly unsupported: readonly UnsupportedFeature[];
  /** Caveats about what the run tested. */
  readonly notes: readonly RunNote[];
  readonly trace: Trace;
  readonly world: World;
  readonly timings: RunTimings;
}

/** The overall result of a run, which determines the exit code. */
export type RunOutcome = 'passed' | 'failed' | 'inconclusive';

/**
 * A run passes if each verdict is as declared. An expected violation that does not occur is a
 * failure.
 */
export function getOutcome(properties: readonly PropertyResult[]): RunOutcome {
  if (properties.some((property) => isFailure(property))) return 'failed';
  // An expected violation may end the run, such as that of `liveness`.
  const hasViolation = properties.some(({ verdict }) => verdict === 'violated');
  return properties.some(({ verdict, cutShort }) =>
    cutShort ? !hasViolation : verdict === 'inconclusive' || verdict === 'vacuous',
  )
    ? 'inconclusive'
    : 'passed';
}

/**
 * Returns the verdict, or `not judged` (the JSON value) for a property that was skipped or exempt.
 */
export function getVerdictLabel({
  verdict,
  notJudged,
}: PropertyResult): PropertyVerdict | 'not judged' {
  return notJudged === undefined ? verdict : 'not judged';
}

export function isFailure({ verdict, declared }: PropertyResult): boolean {
  return declared === 'holds' ? verdict === 'violated' : verdict === 'holds';
}

/** Whether no operation succeeded while faults could act, so that the checks that passed say nothing. */
export function hasNoSuccess({ operations, properties }: RunResult): boolean {
  return (
    operations.size > 0 &&
    operations.values().every(({ ok }) => ok === 0) &&
    properties.some(({ name, verdict }) => name === COVERAGE && verdict === 'vacuous')
  );
}
