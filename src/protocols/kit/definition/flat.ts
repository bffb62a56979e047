// The flat form of a protocol, which `defineProtocol` returns. Existing programs write it, read it
// and override its members by spreading, so it keeps its released names. The simulator reads
// `ProtocolMembers`, which has the documented names. Both types are derived from the groups.
import type { Model, ModelName } from '../../../checker/index.ts';
import type { NodeId, NodeProgram } from '../../../sim/index.ts';
import type { BugDefinition } from './bugs.ts';
import type { InvariantDefinition, ProtocolChecks } from './checks.ts';
import type { ConfigContext, ConfigInput, ProtocolConfig } from './config.ts';
import type { ProtocolLiveness } from './liveness.ts';
import type { Figure, FigureDefinition, ProtocolMetrics } from './metrics.ts';
import type { InjectedFaults, ProtocolMonitor, ReportViolation } from './monitor.ts';
import type { ClientContext, ClientProgram, ProtocolNodes, ServerContext } from './nodes.ts';
import type { ProtocolReport, ServerView } from './report.ts';
import type { ProtocolSearch } from './search.ts';
import type { ProtocolWorkload } from './workload.ts';

/** The flat name of each grouped member that `defineProtocol` copies unchanged. */
export const FLAT_NAMES = {
  config: {
    options: 'configTable',
    clientKeys: 'clientConfigKeys',
    serverKeys: 'serverConfigKeys',
  },
  monitor: {
    /** @internal */
    observe: 'observe',
    onEvent: 'onEvent',
    onPhase: 'onPhase',
    onNodeChange: 'onNodeChange',
    onEnd: 'onEnd',
    needsTrace: 'asksForCauses',
  },
  nodes: {
    messageTypes: 'messageTypes',
    marks: 'marks',
    onDemandMarks: 'onDemandMarks',
    createWatchdog: 'watchdog',
  },
  workload: {
    operations: 'operations',
    readOnlyOperations: 'looks',
    /** @internal */
    operationNouns: 'operationNouns',
    maxConcurrency: 'operationsAtATime',
    selfDriven: 'asksItself',
    generateValue: 'valueFor',
    createFinalWrite: 'createFinalWrite',
    validateOperation: 'unfit',
    validateKey: 'unfitKey',
    validateValue: 'unfitValue',
  },
  checks: {
    initial: 'initialState',
    consistency: 'promises',
    withoutModel: 'withoutModel',
    invariants: 'invariants',
    checkRun: 'judgeEnd',
    witness: 'witness',
    findExemption: 'excuse',
    listSkipped: 'unasked',
    hasTestedAbort: 'hasTestedAbort',
    listDelayBounds: 'listDelayBounds',
    /** @internal */
    findUntriedTiming: 'findUntriedTiming',
  },
  liveness: {
    recovery: 'recovery',
    listPending: 'unfinished',
    /** @internal */
    describeWait: 'describeWait',
    /** @internal */
    listLagging: 'listLagging',
    countBacklog: 'countBacklog',
    readsAfterPending: 'readsAfterPending',
    quorumCore: 'core',
    /** @internal */
    exerciseFeatures: 'exerciseFeatures',
    idleState: 'idleState',
  },
  metrics: { series: 'series' },
  report: {
    view: 'view',
    createLaneReader: 'lane',
    markTexts: 'markTexts',
    lockTimeline: 'lockTimeline',
  },
  search: {
    campaign: 'campaign',
    goals: 'goals',
    fatalFaults: 'fatal',
    hasIndependentServers: 'hasIndependentServers',
    requiredNodes: 'fixedNodes',
    states: 'states',
    monitorState: 'monitorMemory',
  },
} as const;

type FlatNames = typeof FLAT_NAMES;

/** The members of a group under their flat names. */
type Flat<Group, Names extends Readonly<Record<string, string>>> = {
  [Key in keyof Group as Key extends keyof Names ? Names[Key] : never]: Group[Key];
};

/**
 * A protocol that is ready to run: the result of `defineProtocol`. It has the members of all groups
 * of `ProtocolOptions` side by side, with defaults filled in. Spread it to override a member.
 *
 * @example
 * const variant = { ...PROTOCOLS.raft, name: 'my-raft', createClient };
 */
export interface ProtocolDefinition<Config = unknown, Monitor = unknown>
  extends
    Flat<Partial<ProtocolConfig>, FlatNames['config']>,
    Flat<ProtocolMonitor<Config, Monitor>, FlatNames['monitor']>,
    Flat<ProtocolNodes, FlatNames['nodes']>,
    Flat<ProtocolWorkload<Config>, FlatNames['workload']>,
    Flat<ProtocolChecks<Config, Monitor>, FlatNames['checks']>,
    Flat<ProtocolLiveness<Config, Monitor>, FlatNames['liveness']>,
    Flat<ProtocolMetrics<Monitor>, FlatNames['metrics']>,
    Flat<ProtocolReport<Monitor>, FlatNames['report']>,
    Flat<ProtocolSearch<Config, Monitor>, FlatNames['search']> {
  readonly name: string;

  // Optional in their groups, and always present here.
  readonly messageTypes: readonly string[];
  readonly marks: readonly string[];
  readonly invariants: readonly InvariantDefinition[];
  readonly view: ServerView;

  /** Derived from `config`. @throws ConfigError */
  parseConfig(input: ConfigInput, serverCount: number, warn?: ConfigContext['warn']): Config;
  /** The descriptions of `config.options`. */
  readonly configKeys: Readonly<Record<string, string>>;
  /** `monitor.create` with positional arguments. */
  createMonitor(
    servers: readonly NodeId[],
    config: Config,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
    nowUs: () => number,
    seed?: string,
    injected?: InjectedFaults,
  ): Monitor;
  /** `nodes.createServer` with the classes of `context.bug`. */
  createServer(context: ServerContext<Config, Monitor>): NodeProgram;
  /** `nodes.createClient` with the classes of `context.bug`. */
  createClient(context: ClientContext<Config, Monitor>): ClientProgram;
  /** `checks.model` if it is a name. */
  readonly model: 'register' | 'cas-register' | 'kv' | 'queue' | 'lock' | 'counter' | null;
  /** `checks.model` if it is a custom model. */
  readonly specification?: Model;
  /** `metrics.measure` as a list. */
  figures?(monitor: Monitor): readonly Figure[];
  /** `metrics.definitions` as a list. */
  readonly figureTable?: readonly FigureDefinition[];
  /** Names of metrics that have no definition. */
  readonly figureNames?: readonly string[];
  /** `report.product`, with the description under its released name. */
  readonly product?: { readonly says: string; readonly lacks: string };
  /** `bugs.planted` without the classes. */
  readonly bugs: readonly BugDefinition[];
  /** `bugs.findConflict` by id. */
  bugConflict?(ids: readonly string[]): string | null;
  /** `bugs.findObstacle` by id. */
  findBugObstacle?(id: string, config: Config): string | null;
  /** The name of the built-in protocol, if this is a result of `extendProtocol`. */
  readonly basedOn?: string;
  /** In a result of `extendProtocol`, the invariants that a safe change may violate. @internal */
  readonly mechanismChecks?: readonly string[];
}

type DocumentedName<Key, Names = FlatNames[keyof FlatNames]> = Names extends unknown
  ? { [Name in keyof Names]: Names[Name] extends Key ? Name : never }[keyof Names]
  : never;

/** The members of a `ProtocolDefinition` under their documented names. */
export type ProtocolMembers<Monitor = unknown> = {
  [
    Key in keyof ProtocolDefinition<unknown, Monitor> as [DocumentedName<Key>] extends [never]
      ? Key
      : DocumentedName<Key>
  ]: ProtocolDefinition<unknown, Monitor>[Key];
};

const NAME_PAIRS = Object.values(FLAT_NAMES).flatMap((names) => Object.entries<string>(names));
const DOCUMENTED_NAMES = new Map(
  NAME_PAIRS.map(([documented, released]) => [released, documented]),
);
const RELEASED_NAMES = new Map(NAME_PAIRS);

export function withDocumentedNames<Monitor>(
  definition: ProtocolDefinition<unknown, Monitor>,
): ProtocolMembers<Monitor> {
  return renameKeys(definition, DOCUMENTED_NAMES) as ProtocolMembers<Monitor>;
}

export function withReleasedNames(members: ProtocolMembers): ProtocolDefinition {
  return renameKeys(members, RELEASED_NAMES) as ProtocolDefinition;
}

function renameKeys(members: object, names: ReadonlyMap<string, string>): object {
  return Object.fromEntries(
    Object.entries(members).map(([key, value]) => [names.get(key) ?? key, value]),
  );
}

type RequiredMember = 'name' | 'createServer' | 'createClient' | 'operations';

/** The flat form as an argument of `defineProtocol`. New protocols use `ProtocolOptions`. */
export type SmallProtocol<Config, Monitor> = Pick<
  ProtocolDefinition<Config, Monitor>,
  RequiredMember
> &
  Partial<Omit<ProtocolDefinition<Config, Monitor>, RequiredMember | 'model' | 'specification'>> & {
    readonly model?: ModelName | Model | null;
  };

/** Returns the name of the model that checks the history, or null if there is none. */
export function getModelName(
  protocol: Pick<ProtocolDefinition, 'model' | 'specification'>,
): string | null {
  return protocol.specification?.name ?? protocol.model;
}

/** Returns the model that checks the history, as a name or an object, or null if there is none. */
export function getModel({
  model,
  specification,
}: Pick<ProtocolDefinition, 'model' | 'specification'>): string | Model | null {
  return specification ?? model;
}
