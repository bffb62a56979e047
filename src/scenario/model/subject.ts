// Overview: The subject of a run is the system under test. A protocol becomes one here, and
// `services/define` builds one from a user's nodes, services or adapter. The core reads only this
// interface, and three parts of it whose types belong to higher layers: `ServiceChecks` for a run and
// its story, `CampaignSubject` for runs and tallies, and `ShrinkableSubject`. The HTML report bundles
// this file, so it imports nothing from Node.js.

import {
  validateFlat,
  type OperationRequest,
  type ProtocolDefinition,
} from '../../protocols/index.ts';
import type {
  AdminKind,
  ClusterLayout,
  DiskArray,
  NemesisKind,
  NodeHost,
  Simulation,
} from '../../sim/index.ts';
import type { Fact } from '../../util/index.ts';
import type { Planner } from './planner.ts';
import type { SuiteChoices } from './scenario.ts';
import type { ExitRules, ExitRulesOptions, Supervision, SupervisorOptions } from './supervision.ts';
import { isBuiltIn } from './registry.ts';
import { readRolesFromView, RoleTracker, type NodeRoles } from './roles.ts';
import { type EnvEntry } from '../../util/index.ts';

/** The subjects that a scenario may name under `protocol`. */
export type Protocols = Readonly<Record<string, ProtocolDefinition>>;

/**
 * The final reads of a store must agree on a value that no write has replaced, any value, or
 * only the value of a later write.
 */
export type Agreement = 'latest value' | 'any value' | 'next write';

/** @internal */
interface AdminOffer {
  readonly offers: readonly AdminKind[];
  /** The operations of the workload that are known to be writes. */
  readonly writes: readonly string[];
  /** The nodes of the services, which take no operations. */
  readonly services: readonly string[];
  getTimeoutUs(config: unknown): number;
}

/** The fixes that only the subject can name, because they are its own options. */
interface Advice {
  /** A client changed servers before it saw an anomaly. */
  readonly movedClient?: Fact;
  /** A quorum alone did not serve the clients. */
  readonly stalledQuorum?: Fact;
  /** The scenario heals only a quorum, but the subject needs every server. */
  readonly noQuorum?: string;
  readonly noFinalWrite?: string;
  /** A further reason why the hash of a run can differ from the expected one. */
  readonly changedHash?: string;
}

/** How a search spends its runs. The defaults suit a protocol, whose run takes milliseconds. */
interface SearchSettings {
  readonly maxShrinkRuns?: number;
  readonly maxShrinkEvents?: number;
  /** The limit on the runs near a corpus entry. */
  readonly maxNearbyRuns?: number;
  /** The limit on the runs in which the adversary attacks a fix. */
  readonly maxAdversaryRuns?: number;
  /** Small runs come in smaller batches, a suite spends no run on reads alone, and shrinking tries less. */
  readonly isCostly?: boolean;
  /** The checks may depend on the duration and the nodes, so a search changes only the faults. */
  readonly variesOnlyFaults?: boolean;
  /** Any server can replace another, so faults may move between them. */
  readonly hasEqualServers?: boolean;
  /** A run of a suite continues until this many operations have succeeded. */
  readonly minSuccesses?: number;
  /** The share of a suite's runs with random faults that heal only a quorum. */
  readonly quorumCorePpm?: number;
  /** How many of each eight seeds of a suite the adversary plays. */
  readonly adversarySeeds?: number;
  /** The share of the other runs that follow a fault pattern. If it is set, all patterns apply. */
  readonly patternPpm?: number;
  /** Only a run shows whether the servers report their leaders. */
  readonly mayReportLeaders?: boolean;
  /** The faults that a suite draws in addition to those of every protocol. */
  readonly extraFaults?: readonly NemesisKind[];
}

/** The system that a run tests. @internal */
export interface RunSubject<Monitor = unknown> extends ProtocolDefinition<unknown, Monitor> {
  /** The result of `defineProtocol()` that this subject was converted from, if any. */
  readonly definition?: ProtocolDefinition;
  /** True if the nodes start their own operations, and false if clients perform the workload. */
  readonly selfDriven: boolean;
  /** True for an unmodified built-in protocol. */
  readonly isBuiltIn: boolean;
  /** True if the monitor follows causes through the trace, so that every run must keep it. */
  readonly needsTrace: boolean;
  /** The nodes that run the user's own Node.js programs, without jobs, servers and mocks. */
  readonly serviceNodes: readonly string[];
  /** The nodes of each of the user's services that has several replicas. */
  readonly replicaGroups?: readonly (readonly string[])[];
  /** The nodes that have finished before the first fault, such as jobs. */
  readonly setupNodes: readonly string[];
  /** True if a service, a server or a client function can read the date. */
  readonly hasCalendar: boolean;
  /** The settings of the user's programs and servers. A run records the fingerprints of their secrets. */
  readonly variables?: readonly EnvEntry[] | undefined;
  /** The variables that its Compose file would take from the shell, whether or not they are set. */
  readonly shellNames?: readonly string[] | undefined;
  readonly httpMocks: readonly string[];
  /** The replicated servers. */
  readonly clusters: readonly ClusterLayout[];
  /** Lists the client nodes for another value of `clients`. Missing if that is not a count. */
  readonly listClients?: ((count: number) => readonly string[]) | undefined;
  /** Whether it has rules or pending work of its own that must finish within the liveness bound. */
  hasEventualChecks(monitor: Monitor | null): boolean;
  createRoles(hosts: readonly NodeHost[]): NodeRoles;
  /**
   * Starts the nodes in order, and restarts them. Call it after the nodes have been added, and
   * before the first event. If it is missing, all nodes start at once.
   */
  supervise?(
    simulation: Simulation,
    disks: DiskArray,
    options: Omit<SupervisorOptions, 'prepared'>,
  ): Supervision;
  createExitRules?(simulation: Simulation, options: ExitRulesOptions): ExitRules;
  /** @throws SetupError if the run was stopped because the user's code broke its contract. */
  throwMistake?(simulation: Simulation): void;

  /** The rules, invariants and consistency levels that the user wrote. */
  readonly ownProperties?: readonly string[];
  /** Set if a run may be preceded by another. The caller of `simulate()` would see its effects. */
  readonly isRepeatable?: true;
  /** Set for a `simTest()`. */
  readonly isTest?: true;
  /** Whether another failure kept `checkRun` from checking this invariant. */
  isCutShort?(monitor: Monitor, invariant: string): boolean;
  /** Set if the final reads must agree, whatever the suite checks. */
  readonly agreement?: Agreement;
  readonly valueRules?: ValueRules | undefined;
  /** The operations that an operator can ask for, such as a change of membership. */
  readonly admin?: AdminOffer | undefined;
  /** Its name, the standard suites that it can replace, and the keys of a step's `choices`. */
  readonly contract?:
    | {
        readonly name: string;
        readonly suites: readonly string[];
        readonly choices: readonly string[];
      }
    | undefined;
  /**
   * Returns what the suite chose for an operation. If it is set, each operation goes to a server of
   * the subject's choice, which its outcome names.
   */
  findChoices?(simulation: Simulation, request: OperationRequest): SuiteChoices | undefined;
  /** True if no server takes a role, so that faults have no central one to aim at. */
  readonly isLeaderless?: boolean;
  /** True if only the nodes' messages, marks and errors can be read, and not their state or timers. */
  readonly isOpaque?: boolean;
  /** True if a run can take seconds. It then reports its phases, and is not repeated needlessly. */
  readonly isSlow?: boolean;
  /** The fault profile that `faults: default` stands for. */
  readonly defaultProfile?: 'nodes' | 'services';
  /** Plans faults from the calls of a run. It takes the place of aimed faults and small runs. */
  readonly planner?: Planner;
  readonly searchSettings?: SearchSettings;
  readonly advice?: Advice;
}

const subjects = new WeakMap<ProtocolDefinition, RunSubject>();

/**
 * Returns the subject of a `defineProtocol()` result, or of the `protocol` of a `simulation()`.
 * @throws TypeError if a spread has added an unknown member.
 */
export function toRunSubject(definition: ProtocolDefinition): RunSubject {
  if ('createRoles' in definition) return definition as RunSubject;
  if (!subjects.has(definition)) subjects.set(definition, addDefaults(definition));
  return subjects.get(definition)!;
}

function addDefaults(definition: ProtocolDefinition): RunSubject {
  validateFlat(definition);
  const selfDriven = definition.selfDriven === true;
  return {
    ...definition,
    definition,
    isBuiltIn: isBuiltIn(definition),
    needsTrace: definition.needsTrace ?? false,
    hasEventualChecks: () => definition.listPending !== undefined,
    serviceNodes: [],
    hasCalendar: false,
    httpMocks: [],
    setupNodes: [],
    clusters: [],
    selfDriven,
    ...(selfDriven && { defaultProfile: 'nodes' }),
    createRoles: (hosts) =>
      selfDriven ? new RoleTracker(hosts) : readRolesFromView(hosts, definition.view),
  };
}

/** Lists the nodes that a partition splits. The others reach both sides. */
export function listLinkedNodes(
  { selfDriven }: RunSubject,
  servers: readonly string[],
  clients: readonly string[],
): readonly string[] {
  return selfDriven ? [...servers, ...clients] : servers;
}

/** Leaves out the nodes that run only during set-up. */
export function omitSetupNodes({ setupNodes }: RunSubject, nodes: readonly string[]): string[] {
  return nodes.filter((node) => !setupNodes.includes(node));
}

/** Returns the name that selects a protocol's defaults and roles. A variant has its original's. */
export function getBaseName({ basedOn, name }: RunSubject): string {
  return basedOn ?? name;
}

/** Returns true if it brings its own nodes and scenario, as the result of `simulation()` does. */
export function isFromSimulation({ definition, selfDriven }: RunSubject): boolean {
  return definition === undefined || selfDriven;
}

/** How a workload numbers its values. @internal */
export interface ValueRules {
  readonly first: number;
  /** The value that a compare-and-set expects of a key whose value no client has seen. */
  readonly expectedIfUnseen: number | null;
  /** Whether the argument of `add` is a new element, and not the amount 1. */
  readonly addsElements: boolean;
}
