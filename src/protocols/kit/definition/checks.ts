import type { Anomaly, Consistency, Fact, Model, ModelName } from '../../../checker/index.ts';
import type { History, Operation } from '../../../history/index.ts';
import type {
  FaultReport,
  NemesisKind,
  NodeFailure,
  NodeId,
  RunNote,
  Trace,
  UnsupportedFeature,
} from '../../../sim/index.ts';
import type { Assumption } from '../assumptions.ts';
import type { ViolationSubject } from '../violation-subject.ts';
import type { RunPhase } from './monitor.ts';
import type { OperationRequest } from './workload.ts';

/**
 * The safety properties: a model for the client history, and invariants for the monitor.
 *
 * @example
 * checks: {
 *   model: 'kv',
 *   invariants: [
 *     { name: 'one-leader', statement: 'A term has at most one leader.', source: 'Raft §5.2' },
 *   ],
 * }
 */
export interface ProtocolChecks<Config = unknown, Monitor = unknown> {
  /** Returns the timing that could harm the data, unless the run tried it. @internal */
  findUntriedTiming?(monitor: Monitor): HarmfulTiming | null;
  /**
   * The sequential data type that the history is checked against: a name or a custom model.
   * `null` leaves the history unchecked. By default, the model is inferred from the operations.
   */
  readonly model?: ModelName | Model | null;
  /**
   * The state of the model before the first operation.
   * @defaultValue null
   */
  initial?(config: Config): unknown;
  /**
   * The consistency levels that this configuration guarantees. A scenario may override them.
   * @defaultValue `['linearizable']`
   */
  consistency?(config: Config): readonly Consistency[];
  /** The level that is checked whatever the configuration, unless a scenario names one. @internal */
  readonly defaultLevel?: Consistency;
  /** Lists what this configuration of a built-in protocol is known to give up. @internal */
  listRisks?(config: Config, serverCount: number): readonly Risk[];
  /** Without a model: `infer` one from the recorded operations, or `note` that none was checked. */
  withoutModel?(monitor: Monitor | null): 'infer' | 'note';
  /**
   * The invariants that the monitor may report.
   * @defaultValue `[]`
   */
  readonly invariants?: readonly InvariantDefinition[];
  /** Checks a finished run as a whole. Not called if the run stopped at a violation. */
  checkRun?(monitor: Monitor, run: EndedRun): readonly InvariantViolation[];
  /** The monitor's own verdict on linearizability. The history checker must not contradict it. */
  witness?(monitor: Monitor): WitnessVerdict;
  /**
   * Called for each violation. Returns why correct code may have this one, or null to report it.
   * A built-in protocol's excuse counts only for a property that is declared `may-fail`.
   * An excused violation does not end the run, and the next one is decided separately.
   * `faults` lists the kinds of fault that have taken effect, and
   * includes `messages` if the links are lossy.
   * @param isUnreliable Whether the links lose, duplicate or reorder messages even after the faults.
   */
  findExemption?(
    monitor: Monitor,
    property: string,
    faults: readonly string[],
    isUnreliable?: boolean,
    evidence?: ViolationEvidence,
  ): string | null;
  /** Whether a prepared transaction was rolled back, which tests atomicity as a commit does. */
  hasTestedAbort?(monitor: Monitor): boolean;
  /** Lists the invariants that were not checked under this configuration. */
  listSkipped?(config: Config, monitor: Monitor): readonly SkippedCheck[];
  /**
   * The bounds on delay that this configuration assumes. Random late messages stay within them, and
   * a violation names each bound that its run exceeded.
   * @defaultValue The protocol is safe under any delay.
   */
  listDelayBounds?(config: Config): readonly DelayBound[];
}

/** A guarantee that a configuration gives up. It never weakens a test by itself. @internal */
export interface Risk {
  /** The `config:` keys that cause it. Without any, it belongs to the design. */
  readonly settings: readonly string[];
  /** A lowercase clause that names the setting. */
  readonly reason: string;
  /** The properties that it can violate. The first is the one that a search should show. */
  readonly properties: readonly string[];
  /** The assumption that rules it out, and the faults that this assumption leaves out. */
  readonly assumption?: Assumption;
  readonly faults?: readonly NemesisKind[];
  /** Faults that expose it, and that the assumption only bounds. */
  readonly alsoExposedBy?: readonly NemesisKind[];
  /** The time that one of the faults must outlast. */
  readonly timeoutUs?: number;
  /** Set if `findExemption` tells its violations from those of a bug. */
  readonly isTraced?: boolean;
  /** Set if the default faults need not expose it. */
  readonly isRare?: boolean;
}

/** The evidence for one violation. */
export interface ViolationEvidence {
  /** For an invariant: what the monitor reported. */
  readonly violation?: InvariantViolation;
  /** For a consistency level: the operations of the counterexample. */
  readonly operations?: readonly Operation[];
  /** For `liveness`. @internal */
  readonly missedBound?: MissedBound;
  /** Receives the data behind the text that `findExemption` returns. @internal */
  readonly onExemption?: (exemption: Exemption) => void;
}

/** Why correct code may have one violation. */
export interface Exemption {
  /** Names the write, grant or transaction, what happened to it, and the setting if there is one. */
  readonly reason: string;
  /** The `config:` key that gives up the guarantee. Without one, the run broke an assumption. */
  readonly setting?: string;
  readonly faults?: readonly Pick<FaultReport, 'id' | 'kind'>[] | undefined;
  /**
   * For an anomaly: says which operations the cause explains, so that all others are still checked.
   * A `void` operation counts as never run, and an `unknown` one as timed out.
   */
  readonly revise?: (operation: Operation) => Revision | null;
}

export type Revision = 'void' | 'unknown';

/** A liveness bound that has just passed. @internal */
export interface MissedBound {
  readonly boundUs: number;
  /** The clients that were not served. */
  readonly clients: readonly NodeId[];
  /** The servers outside the quorum core. */
  readonly unhealed: readonly NodeId[];
}

/** A bound on delay without which a protocol is not safe. */
export interface DelayBound {
  /** The assumption, in one sentence. */
  readonly statement: string;
  /** The `config:` key that sets the bound. */
  readonly setting: string;
  readonly maxUs: number;
  /**
   * The message types whose time in transit is bounded.
   * @defaultValue The bound applies to the pauses of clients.
   */
  readonly types?: readonly string[];
}

/** A property of the servers' internal state that the protocol checks during a run. */
export interface InvariantDefinition {
  readonly name: string;
  /** The condition that must hold, in one sentence. */
  readonly statement: string;
  /** The source of the invariant, such as `Raft §5.2`. */
  readonly source: string;
  /** It is checked at the end of the run, so shrinking does not shorten the run. */
  readonly atEnd?: true;
  /** It is checked from this phase on, and skipped in a run that does not reach the phase. */
  readonly from?: RunPhase;
  /**
   * It is one of a simulation's `invariants`, which no monitor reports.
   */
  readonly isAsync?: true;
  /** It protects the users' data, or is only about what a client believes. @internal */
  readonly concerns?: 'data' | 'belief';
}

/** The timing in which a client's wrong belief harms the data. @internal */
export interface HarmfulTiming {
  readonly description: string;
  /** The values of `--set` that expose it. */
  readonly settings: readonly string[];
  /** The same settings, as members of the resolved configuration. */
  readonly config: Readonly<Record<string, unknown>>;
}

/** A violation of an invariant, with the evidence. */
export interface InvariantViolation {
  /** A name from {@link ProtocolChecks.invariants}. */
  readonly invariant: string;
  /** A description of the violation, in one sentence. */
  readonly sentence: string;
  /** The evidence, one fact per line. */
  readonly because: readonly string[];
  readonly nodes: readonly NodeId[];
  /** The subject of the violation. Without it, reports follow `nodes`. */
  readonly subject?: ViolationSubject;
  /** `sentence` as structured data. */
  readonly anomaly?: Anomaly;
  /** Set if it is reported later than it happened. @internal */
  readonly occurredUs?: number | undefined;
  /** Set for a failed assertion: its lines, such as ` at line 5`, or empty. @internal */
  readonly assertionSite?: string;
  /** A run keeps one violation of an invariant for each identity. @internal */
  readonly identity?: {
    readonly kind: string;
    readonly place: Readonly<Partial<Record<'route' | 'service' | 'peer' | 'function', string>>>;
  };
  /** `because` as structured data. */
  readonly reasons?: readonly Fact[];
  /** The measurement that exceeded an assumed bound and explains this violation, for `findExemption`. */
  readonly brokenAssumption?: string | null;
  /** `brokenAssumption` as structured data. @internal */
  readonly exemption?: Exemption;
}

/** An invariant that was not checked. */
export interface SkippedCheck {
  readonly property: string;
  /** A lowercase clause that explains why. */
  readonly reason: string;
}

/** The verdict of a monitor that knows the order in which operations took effect. */
export interface WitnessVerdict {
  /** `proved`: that order is valid. `refuted`: no order is. `open`: another order might be. */
  readonly verdict: 'proved' | 'refuted' | 'open';
  readonly sentence: string;
  /**
   * The position in that order of each request that was passed to `perform()`. Unlike
   * `Outcome.place`, it can include operations that took effect after a timeout.
   */
  readonly positions?: ReadonlyMap<OperationRequest, number>;
}

/** The results of a finished run. */
export interface EndedRun {
  /** The same options, code and seed give the same hash. */
  readonly hash: string;
  readonly events: number;
  readonly virtualUs: number;
  readonly history: History;
  /** The number of history events before the reads of `liveness.readsAfterPending`, if they began. */
  readonly settledAfter?: number;
  /** Exceptions thrown by node code. */
  readonly failures: readonly NodeFailure[];
  /** Whether every property is wanted, even after a failure. @internal */
  readonly runsToEnd?: true;
  readonly faults: readonly FaultReport[];
  readonly trace: Trace;
  /** Features that the run used and that are not simulated. Any entry makes it inconclusive. */
  readonly unsupported: readonly UnsupportedFeature[];
  /** Caveats about what the run tested. */
  readonly notes: readonly RunNote[];
}
