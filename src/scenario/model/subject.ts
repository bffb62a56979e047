// Overview: The subject of a run is the system under test: a protocol, whose clients perform the
// scenario's workload, or a set of services and nodes that start their own operations. This file
// has the interface that the compiler, the world and the checks use for both.
// define/services-subject.ts builds the second type. The HTML report bundles this file, so it
// imports nothing from Node.js.

import type { ProtocolDefinition } from '../../protocols/index.ts';
import type { AdminKind, ClusterLayout, DiskArray, NodeHost, Simulation } from '../../sim/index.ts';
import type { ExitRules, ExitRulesOptions, Supervision, SupervisorOptions } from './supervision.ts';
import { isBuiltIn } from './registry.ts';
import { readRolesFromView, RoleTracker, type NodeRoles } from './roles.ts';

/** The system that a run tests. @internal */
export type RunSubject = ProtocolSubject | ServicesSubject;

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

/** The names of a scenario's nodes. */
interface Topology {
  readonly servers: readonly string[];
  readonly clients: readonly string[];
}

/**
 * The members that both types have. The hooks keep the names that protocols give them, because the
 * public API accepts and returns either type as a `ProtocolDefinition`.
 */
interface SubjectInterface<Monitor> extends Omit<
  ProtocolDefinition<unknown, Monitor>,
  'asksItself' | 'asksForCauses'
> {
  /** The result of `defineProtocol()` that this subject was converted from, if any. */
  readonly definition?: ProtocolDefinition;
  /** Set if the nodes are Node.js processes that run a user's adapter. */
  readonly adapter?: {
    readonly contract: string;
    /** The standard suites whose names select this contract. */
    readonly suites: readonly string[];
    /** The keys that the `choices` of a step may have. */
    readonly choices: readonly string[];
    readonly agreement: Agreement;
    /** @internal */
    readonly valueRules?: ValueRules | undefined;
    /** Set if the adapter offers operations. @internal */
    readonly admin?: AdminOffer;
    /** @throws SetupError if the run was stopped because the adapter broke its contract. */
    throwMistake(simulation: Simulation): void;
    /** @internal */
    createExitRules(simulation: Simulation, options: ExitRulesOptions): ExitRules;
  };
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
  readonly httpMocks: readonly string[];
  /** The replicated servers. */
  readonly clusters: readonly ClusterLayout[];
  /** Lists the client nodes for another value of `clients`. Missing if that is not a count. */
  readonly listClients?: ((count: number) => readonly string[]) | undefined;
  /** Lists the nodes that can record operations, in the order of their first process numbers. */
  listRecordingNodes(topology: Topology): readonly string[];
  /** Lists the nodes that a partition splits. The others reach both sides. */
  listLinkedNodes(topology: Topology): readonly string[];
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
}

/** A protocol. Its clients perform the operations of the scenario's workload and script. */
interface ProtocolSubject extends SubjectInterface<unknown> {
  readonly kind: 'protocol';
}

/** Services, servers, clients and user-defined nodes, which all start their own operations. */
export interface ServicesSubject<Monitor = unknown> extends SubjectInterface<Monitor> {
  /** `services` if `serviceNodes` is not empty, and otherwise `nodes`. */
  readonly kind: 'services' | 'nodes';
  /** The rules, invariants and consistency levels that the user wrote. @internal */
  readonly ownProperties?: readonly string[];
  /** Whether another failure kept `judgeEnd` from checking this invariant. @internal */
  isCutShort?(monitor: Monitor, invariant: string): boolean;
}

/** Among services, a client is an ordinary node, and a server may also record operations. */
export const PEER_NODES: Pick<
  ServicesSubject,
  'listRecordingNodes' | 'listLinkedNodes' | 'createRoles'
> = {
  listRecordingNodes: ({ servers, clients }) => [...clients, ...servers],
  listLinkedNodes: ({ servers, clients }) => [...servers, ...clients],
  createRoles: (hosts) => new RoleTracker(hosts),
};

const subjects = new WeakMap<ProtocolDefinition, RunSubject>();

/** Returns the subject of a `defineProtocol()` result, or of the `protocol` of a `simulation()`. */
export function toRunSubject(definition: ProtocolDefinition): RunSubject {
  if ('createRoles' in definition) return definition as RunSubject;
  if (!subjects.has(definition)) subjects.set(definition, convertDefinition(definition));
  return subjects.get(definition)!;
}

function convertDefinition(definition: ProtocolDefinition): RunSubject {
  // These are the flat names of `workload.selfDriven` and `monitor.needsTrace`.
  const { asksItself: isSelfDriven, asksForCauses: needsTrace = false, ...hooks } = definition;
  const common = {
    ...hooks,
    definition,
    isBuiltIn: isBuiltIn(definition),
    needsTrace,
    hasEventualChecks: () => hooks.unfinished !== undefined,
    serviceNodes: [],
    hasCalendar: false,
    httpMocks: [],
    setupNodes: [],
    clusters: [],
  };
  if (isSelfDriven === true) return { ...common, ...PEER_NODES, kind: 'nodes' };
  return {
    ...common,
    kind: 'protocol',
    listRecordingNodes: ({ clients }) => clients,
    listLinkedNodes: ({ servers }) => servers,
    createRoles: (hosts) => readRolesFromView(hosts, definition.view),
  };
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
export function isFromSimulation(definition: ProtocolDefinition): boolean {
  const { kind, adapter } = toRunSubject(definition);
  return kind !== 'protocol' || adapter !== undefined;
}

/** How a workload numbers its values. @internal */
export interface ValueRules {
  readonly first: number;
  /** The value that a compare-and-set expects of a key whose value no client has seen. */
  readonly expectedIfUnseen: number | null;
  /** Whether the argument of `add` is a new element, and not the amount 1. */
  readonly addsElements: boolean;
}
