import type { Fact } from '../../util/index.ts';
import type { SharedScenario } from '../export/shared-scenario.ts';
import type {
  ComparedValues,
  InterruptedWrite,
  PartitionedRequest,
  PropertyVerdict,
  RaceSteps,
  RunOutcome,
  FailureStory,
} from '../../scenario/index.ts';
import type { RunSelector } from '../replay-command.ts';
import type {
  FigureSeries,
  LaneTone,
  LockTimeline,
  ViolationSubject,
} from '../../protocols/index.ts';
import type { ScenarioDocument } from '../../search/index.ts';
import type { Status } from '../../history/index.ts';
import type { Cuts, FaultKind } from '../../sim/index.ts';
import type { LoadData } from '../load/load-data.ts';
import type { TiersData } from '../load/tiers-probe.ts';
import type { CausalPast } from '../explain-protocols/causal-past.ts';
import type { LockWait } from '../trace/lock-waits.ts';
import type { PrimaryTimeline } from '../trace/primary-timeline.ts';
import type { ValueList } from './value-list.ts';

/** The data embedded in a report file. `container.ts` serializes and parses it. */
export interface ReportData {
  readonly format: typeof REPORT_FORMAT;
  /** The version of splitbrain that wrote the report. */
  readonly splitbrain: string;
  readonly title: string;
  /** One run, two runs to compare, or the failing runs of a campaign. */
  readonly runs: readonly RunData[];
  readonly divergence: DivergenceData | null;
  readonly campaign: CampaignData | null;
  /** The inputs for rerunning the scenario in the browser. Null unless the report is live. */
  readonly live: LiveData | null;
}

/** A report contains the code that reads its data, so this format needs no upgrade. */
export const REPORT_FORMAT = 'splitbrain-report/2';

export interface RunData {
  readonly head: RunHead;
  readonly rows: RowColumns;
  readonly payloads: ValueList;
  readonly states: StateColumns;
}

/** The rows of the trace, stored as columns. In index columns, -1 means none. */
export interface RowColumns {
  /** The number of the event that produced the row, starting at 1. */
  readonly event: Int32Array;
  readonly timeUs: Float64Array;
  /** One of the constants in `event-kind.ts`. */
  readonly kind: Uint8Array;
  readonly node: Int16Array;
  readonly peer: Int16Array;
  readonly a: Int32Array;
  /**
   * The row that caused this one: the send for a delivery or drop, or the event that contains it.
   */
  readonly cause: Int32Array;
  /** Index into {@link RunData.payloads}. */
  readonly payload: Int32Array;
  /** Index into {@link RunHead.places}. */
  readonly place: Int32Array;
  /** Total number of random draws in the run up to this row. */
  readonly draws: Int32Array;
}

/** Concatenated UTF-8 strings, which are decoded on demand. */
export interface TextBlock {
  readonly bytes: Uint8Array;
  /** The end offset of each string in `bytes`. */
  readonly ends: Float64Array;
}

/** All changes of node state, in time order. */
export interface StateColumns {
  /** The last row of the event that changed the state. */
  readonly row: Int32Array;
  readonly node: Int16Array;
  /** The lane's appearance after each change, as an index into {@link RunHead.looks}. */
  readonly look: Int32Array;
  /** One `FieldsDelta` per change. */
  readonly deltas: ValueList;
}

export interface LaneAppearance {
  readonly tone: LaneTone | 'down';
  readonly role: string;
  readonly label: string;
}

export interface NodeData {
  readonly name: string;
  readonly kind: 'server' | 'client';
}

export interface PropertyData {
  readonly name: string;
  /** The name of the check that ran, if it differs from `name`. */
  readonly checked?: string;
  readonly verdict: PropertyVerdict;
  readonly declared: 'holds' | 'violated';
  /** The reason why the property was not checked. Absent if it was checked. */
  readonly notJudged?: string;
  /** Set if each violation of the property has an excuse. `notJudged` has the first. */
  readonly excused?: true;
  readonly cutShort?: true;
  readonly sentence: string;
  readonly because: readonly string[];
  /** `sentence` and `because` of a violation as data. */
  readonly anomaly?: Fact;
  readonly reasons?: readonly Fact[];
  readonly subject?: ViolationSubject;
  readonly nodes?: readonly string[];
  readonly operations: readonly number[];
  readonly event: number | null;
  readonly occurredUs?: number;
  readonly procedure: string;
}

export interface FaultData {
  readonly id: string;
  readonly kind: FaultKind;
  /** A one-line description that names the nodes that the fault hit. */
  readonly text: string;
  /** The action of the fault, without its id and times, such as `kill n2`. */
  readonly action: string;
  readonly actionFact?: Fact;
  /** The fault as it was scheduled, without rounding, for comparing two schedules. */
  readonly planned: string;
  /** The short label in the diagram, such as `f1 (kill n2)`. */
  readonly label: string;
  readonly startUs: number | null;
  /** Null if the fault lasted until the end of the run. */
  readonly endUs: number | null;
  /** The rows at which the fault started and ended, or -1 if it never did. */
  readonly startRow: number;
  readonly endRow: number;
  readonly targets: readonly number[];
  /** The directed links that the fault affected. */
  readonly links: Cuts;
  /** For a partition, the groups of nodes that could still communicate. Empty for other faults. */
  readonly sides: readonly (readonly number[])[];
  readonly effect: number;
  /** The effect with its unit, such as `3 messages dropped`. */
  readonly effectText: string;
}

export interface OperationData {
  readonly index: number;
  readonly process: number | string;
  /** Tells apart the overlapping operations of a process. Omitted if it is 0. */
  readonly lane?: number;
  /** The node that invoked the operation, or -1 in a standalone history. */
  readonly node: number;
  readonly f: string;
  /** `key`, `input` and `output` are omitted from the file when the operation has none. */
  readonly key?: unknown;
  readonly input?: unknown;
  readonly output?: unknown;
  readonly status: Status;
  readonly error: string | null;
  /**
   * Positions in the total order of invocations and completions. `complete` is null if the outcome
   * is unknown.
   */
  readonly invoke: number;
  readonly complete: number | null;
  /** Null if the history has no timestamps. */
  readonly invokeUs: number | null;
  readonly completeUs: number | null;
  readonly invokeRow: number;
  readonly completeRow: number;
  /**
   * For a read whose writer is known, how long ago its value had been overwritten when the read
   * began. 0 means that the value may have been current.
   */
  readonly staleUs?: number;
  /**
   * For a request sent during a partition, the side it went to and its outcome when the partition
   * ended.
   */
  readonly divided?: PartitionedRequest;
}

/** The offset and drift of a node's wall clock relative to true time, from `timeUs` on. */
export interface ClockPoint {
  readonly node: number;
  readonly timeUs: number;
  readonly offsetUs: number;
  /** 0 is the true rate, and -1,000,000 is a frozen clock. */
  readonly driftPpm: number;
}

/** From `timeUs` on, a timer is due at `deadlineUs`. That is null if it is not running. */
export interface TimerPoint {
  readonly row: number;
  readonly timeUs: number;
  readonly deadlineUs: number | null;
}

/** A linearization: a sequential order that explains the responses of one object's operations. */
export interface OrderData {
  /** The object's key, or null if the whole history is about one object. */
  readonly object: string | null;
  readonly order: readonly number[];
  /** False if the order only covers the operations invoked before the culprit completed. */
  readonly complete: boolean;
}

/** The name of the checker's model and its options, so that the page can replay operations. */
export interface ModelData {
  readonly name: string;
  readonly initial: unknown;
  readonly nilRead: 'value' | 'unknown';
  readonly casFail: 'no-effect' | 'compare-failed' | 'compare-if-reported';
}

export interface CycleData {
  readonly name: string;
  readonly sentence: string;
  readonly because: readonly string[];
  readonly transactions: readonly { readonly operation: number; readonly text: string }[];
  readonly edges: readonly {
    readonly from: number;
    readonly to: number;
    readonly type: string;
    readonly because: string;
  }[];
}

export interface TransactionsData {
  /** The result for each isolation level that was checked, weakest first. */
  readonly levels: readonly {
    readonly name: string;
    readonly verdict: string;
    readonly summary: string;
  }[];
  readonly cycles: readonly CycleData[];
  /** Anomalies that are not dependency cycles. */
  readonly others: readonly { readonly sentence: string; readonly because: readonly string[] }[];
}

export interface ScheduleData {
  /** The faults of this run in scenario file syntax. */
  readonly yaml: string;
  /** The smallest schedule that still fails, or null if shrinking was not requested. */
  readonly shrunk: {
    readonly yaml: string;
    readonly sizes: string;
    readonly minimal: boolean;
    readonly faults: readonly {
      readonly id: string;
      readonly text: string;
      readonly needed: boolean;
      readonly necessity: string;
    }[];
    readonly twin: readonly string[];
  } | null;
  /** The scenario file of this run, if it is a shrunk one. */
  readonly shared?: SharedScenario;
  /** The command that shrinks the schedule, or '' if there is none. */
  readonly command: string;
}

interface KeyEventData {
  readonly row: number;
  readonly timeUs: number;
  readonly text: string;
  /** The event as data, without the count of its occurrences. */
  readonly fact?: Fact;
}

/**
 * A period in which a client believed that it held a lock that the service had already released.
 */
export interface OverrunData {
  readonly node: number;
  readonly fromUs: number;
  readonly toUs: number;
}

export interface LockData extends LockTimeline {
  readonly waits: readonly LockWait[];
}

export interface MetricData {
  readonly name: string;
  /** The formatted value, including its unit. */
  readonly value: string;
  readonly sentence: string;
  readonly facts?: { readonly name: Fact; readonly sentence: Fact } | undefined;
  /** Whether the scenario's `require:` has a bound for it. */
  readonly isRequired: boolean;
}

/** The cause of the violation, as far as reruns proved it. */
export interface CauseData {
  /** Ids of the faults without which the violation disappears. Empty if no cause was proven. */
  readonly faults: readonly string[];
  readonly sentence: string;
}

/** The lines of a file around those that make calls. */
export interface SourceExcerpt {
  readonly file: string;
  readonly lines: readonly {
    readonly number: number;
    readonly text: string;
    readonly isCall: boolean;
  }[];
}

/** A race or an interrupted write. */
export interface ExperimentData {
  readonly steps: RaceSteps | InterruptedWrite;
  readonly differences: readonly ComparedValues[];
  readonly advice: readonly string[];
  readonly sources: readonly SourceExcerpt[];
  /** The events of the steps, in order. The timeline opens on them. */
  readonly events: readonly number[];
  /** The event of the call that was paused or interrupted. */
  readonly disturbedEvent: number | null;
}

/** Why a run differs from its recording, or from a second run of its seed. */
export interface Mismatch {
  readonly kind: 'changed' | 'nondeterministic';
  readonly text: string;
}

export interface RunHead {
  readonly scenario: string;
  readonly title: string;
  readonly claim: string;
  readonly source: string;
  readonly protocol: string;
  /** Whether the numbers of nodes in its messages are known, and can be shown as names. */
  readonly namesNodes?: boolean;
  /** Set if this run is a shrunk one, and `reproduce` replays the original. */
  readonly originalHash?: string;
  /** The `dropped` of each row that has one, by the index of the row. */
  readonly dropped?: Readonly<Record<number, string>>;
  readonly bug: string | null;
  /** The `--set` options of the run, such as `config.reads=leaderLocal`. */
  readonly overrides?: readonly string[];
  /** The run as a scenario. If it is present, the report embeds the playground. */
  readonly playground?: ScenarioDocument;
  readonly seed: string;
  readonly hash: string;
  readonly outcome: RunOutcome | Mismatch['kind'];
  readonly events: number;
  readonly virtualUs: number;
  /** The time at which the fault phase ended, or null if the run ended earlier. */
  readonly healUs: number | null;
  /** The scenario's assumptions, and the properties that may fail. Missing if it has none. */
  readonly assumed?: string;
  readonly nodes: readonly NodeData[];
  /** The lines that the command line prints for this run. */
  readonly text: readonly string[];
  readonly reproduce: string;
  readonly properties: readonly PropertyData[];
  /** Index of the property that is reported first, or -1 if all passed as expected. */
  readonly told: number;
  /** Index of the operation whose response no linearization can explain. */
  readonly culprit: number | null;
  /**
   * The row at which the report opens: the culprit's response, or the event that broke an
   * invariant.
   */
  readonly violationRow: number;
  /** The nodes that broke the invariant that is reported first. */
  readonly violationNodes?: readonly number[];
  /** Absent if the cause was not checked. */
  readonly cause?: CauseData;
  /** Present for a violation in a run of a protocol. */
  readonly past?: CausalPast;
  /** Present for a failure of services. The report opens on it. */
  readonly story?: FailureStory;
  /** Present for a failed experiment, which has no story. The report opens on it. */
  readonly experiment?: ExperimentData;
  readonly faults: readonly FaultData[];
  /** Present if the run has a replicated server. */
  readonly primaries?: PrimaryTimeline | undefined;
  readonly operations: readonly OperationData[];
  /** For a history whose times have no unit, the line and time of each position in the order. */
  readonly eventLabels?: readonly string[];
  /** The terminal's lines on how the faults affected the clients, and the outages that it found. */
  readonly impact?: {
    readonly text: readonly string[];
    readonly outages: readonly (readonly [fromUs: number, toUs: number])[];
  };
  readonly clocks: readonly ClockPoint[];
  /** For each node, the changes of its election timer. Only the playground records them. */
  readonly electionTimers?: readonly (readonly TimerPoint[])[] | undefined;
  readonly model: ModelData | null;
  /** Why `model` is null although the history was checked against one. */
  readonly whyNoModel?: string;
  readonly orders: readonly OrderData[];
  readonly transactions: TransactionsData | null;
  readonly schedule: ScheduleData;
  readonly messages: { readonly sent: number; readonly delivered: number; readonly lost: number };
  readonly looks: readonly LaneAppearance[];
  /** Source locations, such as `protocols/consensus/raft/raft.ts:88`. */
  readonly places: readonly string[];
  /** Notes on the parts of the run that were omitted from the file. Empty if it is complete. */
  readonly left: readonly string[];
  /** True for an open-loop workload, whose report opens on the metrics tab. */
  readonly isUnderLoad?: true;
  /** The key events that the scenario's `require:` list matched, in time order. */
  readonly moments?: readonly KeyEventData[];
  /** Present for lock protocols. */
  readonly overruns?: readonly OverrunData[];
  /** Present for lock protocols. */
  readonly locks?: LockData | undefined;
  /** The initial amounts of the bank workload. Present for transaction and messaging protocols. */
  readonly bank?: { readonly balance: number; readonly stock: number } | undefined;
  /** The metrics of the run, each with its description. */
  readonly figures?: readonly MetricData[];
  /** Per-node time series that the protocol recorded. */
  readonly series?: readonly FigureSeries[];
  /** Present for a run under load. */
  readonly load?: LoadData | undefined;
  /** Present for the tiers protocol. */
  readonly system?: TiersData | undefined;
  /** The number of rows in the run, including any that were omitted from the file. */
  readonly rowsInRun: number;
}

/** The point at which two runs diverge. */
interface DivergenceData {
  /** The first event that differs, or null if the runs are identical. */
  readonly event: number | null;
  /** The first differing row in each run, or -1 for a run that had already ended. */
  readonly rows: readonly [number, number];
  /** One sentence on how the outcomes differ. Absent if the runs were expected to be identical. */
  readonly summary?: string;
  readonly text: readonly string[];
}

export interface CampaignData {
  readonly scenarios: readonly string[];
  /** The reasons for the verdict, and the notes. */
  readonly text: readonly string[];
  /** The terminal's lists of known failures and further violations. */
  readonly lists: readonly string[];
  /** The terminal's closing line. */
  readonly totals: string;
  readonly verdict: string;
  /** Whether the first of the report's runs is a run of the campaign that did not fail. */
  readonly hasExample: boolean;
  readonly buckets: readonly {
    readonly name: string;
    readonly scenario: string;
    readonly seed: string;
    /** Such as `3 of 20 runs`. */
    readonly share: string;
    /** Its place, its relation to known failures, and the setting that accepts it. */
    readonly details: readonly string[];
    readonly sentence: string;
    /** The faults that a planned run injected. */
    readonly injected?: string;
    /** The scenario file of the shrunk run, which is then the embedded one. */
    readonly shrunkFile?: string;
    readonly reproduce: string;
    /** Index into {@link ReportData.runs}, or null if the run is not included in the file. */
    readonly run: number | null;
    readonly note: string;
  }[];
  readonly faults: readonly (readonly [
    kind: string,
    drawn: number,
    began: number,
    bit: number,
    effect: number,
  ])[];
  readonly operations: readonly (readonly [
    f: string,
    ok: number,
    fail: number,
    info: number,
    okDuringFaults: number,
  ])[];
  readonly marks: readonly (readonly [mark: string, runs: number])[];
  readonly missed: readonly string[];
  readonly divergences: readonly string[];
  readonly source?: SourceCoverage | undefined;
}

export interface SourceCoverage {
  /** The number of runs that recorded their branches. */
  readonly runs: number;
  readonly files: readonly {
    readonly file: string;
    /** Null if the file could not be read. */
    readonly lines: readonly string[] | null;
    readonly branches: readonly {
      readonly line: number;
      /** The lines of the code that the branch runs. */
      readonly firstLine: number;
      readonly lastLine: number;
      readonly kind: string;
      readonly runs: number;
      readonly seed?: string;
      readonly replay?: string;
    }[];
  }[];
}

export interface LiveData {
  readonly scenarioText: string;
  readonly scenarioFile: string;
  /** The argument that names the scenario on the command line. */
  readonly scenarioWord: string;
  readonly run?: RunSelector;
  readonly overrides?: readonly string[];
  readonly seed: string;
  /** The fault schedule that was passed to the run, or null if it used the scenario's own. */
  readonly scheduleText: string | null;
}
