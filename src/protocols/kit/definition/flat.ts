// The flat form of a protocol, which `defineProtocol` returns: the members of all groups side by side.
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

/** The members of each group that `defineProtocol` copies unchanged. */
export const COPIED_MEMBERS = {
  config: ['options', 'clientKeys', 'serverKeys'],
  monitor: ['observe', 'onEvent', 'onPhase', 'onNodeChange', 'onEnd', 'needsTrace'],
  nodes: ['messageTypes', 'marks', 'onDemandMarks', 'createWatchdog'],
  workload: [
    'operations',
    'readOnlyOperations',
    'operationNouns',
    'maxConcurrency',
    'selfDriven',
    'generateValue',
    'createFinalWrite',
    'validateOperation',
    'validateKey',
    'validateValue',
  ],
  checks: [
    'initial',
    'consistency',
    'defaultLevel',
    'listRisks',
    'withoutModel',
    'invariants',
    'checkRun',
    'witness',
    'findExemption',
    'listSkipped',
    'hasTestedAbort',
    'listDelayBounds',
    'findUntriedTiming',
  ],
  liveness: [
    'recovery',
    'listPending',
    'describeWait',
    'listLagging',
    'countBacklog',
    'readsAfterPending',
    'quorumCore',
    'exerciseFeatures',
    'idleState',
  ],
  metrics: ['series'],
  report: ['view', 'createLaneReader', 'markTexts', 'product', 'lockTimeline'],
  search: [
    'campaign',
    'goals',
    'fatalFaults',
    'hasIndependentServers',
    'requiredNodes',
    'states',
    'monitorState',
  ],
} as const;

/** The members of a group that are copied. The shipped declarations lack the internal ones. */
type Copied<Group, Name extends keyof typeof COPIED_MEMBERS> = Pick<
  Group,
  (typeof COPIED_MEMBERS)[Name][number] & keyof Group
>;

/**
 * A protocol that is ready to run: the result of `defineProtocol`. It has the members of all groups
 * of `ProtocolOptions` side by side, with defaults filled in. Spread it to override a member.
 *
 * @example
 * const variant = { ...PROTOCOLS.raft, name: 'my-raft', createClient };
 */
export interface ProtocolDefinition<Config = unknown, Monitor = unknown>
  extends
    Copied<Partial<ProtocolConfig>, 'config'>,
    Copied<ProtocolMonitor<Config, Monitor>, 'monitor'>,
    Copied<ProtocolNodes, 'nodes'>,
    Copied<ProtocolWorkload<Config>, 'workload'>,
    Copied<ProtocolChecks<Config, Monitor>, 'checks'>,
    Copied<ProtocolLiveness<Config, Monitor>, 'liveness'>,
    Copied<ProtocolMetrics<Monitor>, 'metrics'>,
    Copied<ProtocolReport<Monitor>, 'report'>,
    Copied<ProtocolSearch<Config, Monitor>, 'search'> {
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
  readonly model: ModelName | null;
  /** `checks.model` if it is a custom model. */
  readonly specification?: Model;
  /** `metrics.measure` as a list. */
  figures?(monitor: Monitor): readonly Figure[];
  /** `metrics.definitions` as a list. */
  readonly figureTable?: readonly FigureDefinition[];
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

type RequiredMember = 'name' | 'createServer' | 'createClient' | 'operations';

/** The flat form as an argument of `defineProtocol`. Members with a default are optional. */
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
