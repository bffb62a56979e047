import { relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import type { Machines, ProgramSource } from '../../services/runtime/index.ts';
import { describeNode, SERVERS, type Mock } from '../../services/servers/index.ts';
import {
  IncarnationEnv,
  Primaries,
  type ClusterLayout,
  type NodeEnv,
  type NodeProgram,
} from '../../sim/index.ts';
import { checkServices, checkSize } from './check-services.ts';
import { compileServiceHosts } from './hosts.ts';
import { selectClientBody } from './learned-parts.ts';
import {
  isCluster,
  listClusters,
  withSentinels,
  withTopology,
  listMembers,
} from '../lifecycle/clusters.ts';
import { compileVolumes } from './volumes.ts';
import {
  createBuilders,
  listNodeNames,
  type NodeBuilder,
  type NodeSource,
  type NodeSources,
} from '../../scenario/model/node-source.ts';
import { findExpectedFailuresProblem } from '../checks/expected-failures.ts';
import { ServiceActivity, type ServiceSetup } from '../activity/service-activity.ts';
import { describeOmissions, resolveServiceCommand, type Service } from '../project/index.ts';
import type { MonitoredNodes } from '../checks/service-monitor.ts';
import { getClusterTimeUs } from '../../scenario/compile/failover-times.ts';
import { createCheckSource, type CheckSource } from '../invariants/parse-checks.ts';
import { registerDefinition } from '../lifecycle/job-cache.ts';
import { createLifecyclePlan, createProbeNodes, type LifecyclePlan } from '../lifecycle/plan.ts';
import {
  isHttpMock,
  isServer,
  listServerVariables,
  registerServer,
} from '../lifecycle/server-states.ts';
import { getSetupData, isSetupRequested } from '../lifecycle/setup-data.ts';
import {
  findSetupExport,
  findSetupHook,
  runSetupHook,
  type SetupHook,
} from '../lifecycle/setup-hook.ts';
import { OnDemand, runtime, rejectRuntime } from '../lifecycle/service-runtime.ts';
import { addVariables, mapValues, omit, toPosixPath, type EnvEntry } from '../../util/index.ts';
import type { ServiceClient, ServiceOptions } from '../spec/service-options.ts';
import { stores } from '../experiments/stores/stored-data.ts';
import { listResponders } from './responders.ts';
import { listMountVariables, listProgramVariables } from './service-variables.ts';
import { findInvariantRun } from '../invariants/run-state.ts';

/** Services and clients converted to plain nodes, with the clients last. */
export interface ServiceNodes {
  readonly nodes: NodeSources;
  readonly clients: readonly string[];
  /** The nodes that the user wrote against `env`. Defaults to all. */
  readonly ownNodes?: readonly string[] | undefined;
  /** The nodes for the service monitor. It is missing if there are no services. */
  readonly watched?: MonitoredNodes | undefined;
  /** The start order and restart policies. It is missing if no lifecycle option is used. */
  readonly plan?: LifecyclePlan | undefined;
  /** The Node.js programs that the nodes may start. */
  readonly programs?: readonly ProgramSource[];
  /** The invariants, and the clients file that may export more. */
  readonly checkSource?: CheckSource;
  /** See `RunSubject.hasCalendar`. */
  readonly hasCalendar?: boolean | undefined;
  readonly httpMocks?: readonly string[] | undefined;
  /** See `RunSubject.replicaGroups`. */
  readonly replicaGroups?: readonly (readonly string[])[];
  /** See `RunSubject.variables`. */
  readonly variables?: readonly EnvEntry[] | undefined;
  /** See `RunSubject.shellNames`. */
  readonly shellNames?: readonly string[] | undefined;
  /** The replicated servers. */
  readonly clusters?: readonly ClusterLayout[];
}

const CLIENT = 'client';

/** Runs the user's invariants on the node of a client. */
const checker = new OnDemand(() => import('../invariants/checker.ts').catch(rejectRuntime));

function loadRuntime(): void {
  runtime.startLoading();
  checker.startLoading();
  stores.startLoading();
}

/** Creates the builder of a server from the catalogue, and starts loading its code. */
export function createServerBuilder(name: string, options: object): NodeBuilder {
  loadRuntime();
  const descriptor = SERVERS[name]!;
  try {
    descriptor.loadShared?.();
  } catch {
    // Jest cannot require ES modules. The import below loads the same code, and reports any error.
  }
  const code = new OnDemand(async () => ({
    server: (await descriptor.load())(options as never),
    createDecoder: await descriptor.loadDecoder?.(),
  }));
  code.startLoading();
  const builder: NodeBuilder = (env) => {
    const machines = runtime.loaded.getMachines(env);
    const { server, createDecoder } = code.loaded;
    describeNode(env, descriptor, createDecoder);
    return server(machines, env, (start) =>
      runtime.loaded.startServiceProcess(machines, env, start),
    );
  };
  registerServer(builder, name, options);
  if (descriptor.isMock === true)
    Object.assign(builder, {
      listSideEffects: () => (code.loaded.server as Mock).listSideEffects(),
    });
  return withTopology(builder, name, options);
}

/** The services of a simulation whose clients are those of a contract. */
export interface ContractServices extends ServiceNodes {
  /** Starts a client's node: as the process of `setup` or the invariants, or else with `start`. */
  startClient<Program>(env: NodeEnv, start: () => Program): Program | NodeProgram;
}

export function createContractServices(
  options: ServiceOptions,
  notes?: readonly string[],
): ContractServices {
  const all = createServiceNodes(omit(options, 'clients'), notes);
  const helper = createBuilders(all.nodes)[`${CLIENT}1`];
  const hasHelper = all.clients.length > 0;
  return {
    ...all,
    nodes: hasHelper ? omit(all.nodes, CLIENT) : all.nodes,
    clients: [],
    watched: all.watched && { ...all.watched, clients: ['c'] },
    startClient: (env, start) => {
      if (!hasHelper) return start();
      const { simulation } = IncarnationEnv.hostOf(env);
      if (isSetupRequested(simulation) || findInvariantRun(simulation)?.phase === 'checking')
        return helper!(env, rejectRecord);
      // From now on, the contract decides what an exit of this node means.
      ServiceActivity.find(simulation)?.clients.delete(env.id);
      checker.loaded.prepareClient(env, all.checkSource!.checks);
      return start();
    },
  };
}

function rejectRecord(): never {
  throw new TypeError("record(): with `adapter`, only the contract's clients record operations");
}

/** @param notes What was guessed or skipped in a Compose file, for the summary of each run. */
export function createServiceNodes(
  options: ServiceOptions,
  notes: readonly string[] = [],
): ServiceNodes {
  checkServices(options);
  checkSize(options);
  const { services = {}, nodes = {} } = options;
  const clientFile = findClientFile(options);
  const recoveryUs = getClusterTimeUs(listClusters({ ...services, ...nodes }), 'recoveryUs');
  const checkSource = createCheckSource(options, clientFile, recoveryUs);
  const hook = findSetupHook(options, clientFile);
  const { client: ownClient, clients } = resolveClients(options, checkSource);
  const count = typeof clients === 'number' ? clients : 1;
  // `setup` and the invariants run on the node of the first client, so they need one.
  const needsNode =
    (hook !== null || checkSource.checks.length > 0) && (ownClient === undefined || count === 0);
  const client = needsNode ? () => Promise.resolve() : ownClient;
  const clientCount = needsNode ? 1 : count;
  const names = [...Object.keys(services), ...Object.keys(nodes)];
  const taken = client === undefined ? undefined : findClientCollision(names, clientCount);
  if (taken !== undefined)
    throw new TypeError(`"${taken}" is reserved for a client: rename the service`);
  const needsRuntime = Object.keys(services).length > 0 || client !== undefined;
  if (needsRuntime) loadRuntime();
  const hasClients = client !== undefined && !needsNode;
  const setup = createSetup(options, { hasClients, notes });
  const programs: ProgramSource[] = clientFile === null ? [] : [{ entry: clientFile }];
  const variables = Object.values({ ...services, ...nodes }).flatMap((source) =>
    listServerVariables(isCounted(source) ? source[0] : source),
  );
  const serviceNodes = mapValues(withSentinels(services), (source, name) => {
    if (typeof source === 'function' || isCounted(source)) return joinCluster(source, setup);
    const node = createServiceBuilder(name, source, setup, programs, variables);
    return source.replicas === undefined ? node : ([node, source.replicas] as const);
  });
  const clientNodes =
    client === undefined
      ? {}
      : {
          [CLIENT]: [createClientBuilder(client, setup, checkSource, hook), clientCount] as const,
        };
  const clientNames = [
    ...(typeof clients === 'number' ? [] : clients),
    ...(client === undefined ? [] : [CLIENT]),
  ];
  const watched = listMonitoredNodes(services, needsNode ? clientNames.slice(0, -1) : clientNames);
  const otherNodes = mapValues(withSentinels(nodes), (source) => joinCluster(source, setup));
  const plan = createLifecyclePlan(options, serviceNodes, hook?.origin ?? null);
  const probeNodes = createProbeNodes(
    options,
    plan,
    (name, check) => createServiceBuilder(name, check, setup, programs, variables),
    (env) => runtime.loaded.getMachines(env),
  );
  return {
    watched: watched ?? undefined,
    plan: plan === null ? undefined : { ...plan, programs },
    nodes: { ...probeNodes, ...serviceNodes, ...otherNodes, ...clientNodes },
    clients: clientNames,
    ownNodes: listOwnNodes(nodes),
    programs,
    variables,
    checkSource,
    hasCalendar: needsRuntime,
    httpMocks: setup.mocks.filter((name) => isHttpMock(services[name]!)),
    clusters: setup.clusters,
    replicaGroups: listReplicaGroups(services),
  };
}

/** `nodes` may also have servers from the catalogue. */
function listOwnNodes(nodes: NodeSources): string[] {
  return Object.entries(nodes).flatMap(([name, entry]) => {
    const source = isCounted(entry) ? entry[0] : entry;
    return isServer(source) || isCluster(source) ? [] : listNodeNames({ [name]: entry });
  });
}

function createSetup(
  {
    services = {},
    nodes = {},
    hosts = {},
    expectedStatuses = [],
    expectedFailures = [],
  }: ServiceOptions,
  facts: Pick<ServiceSetup, 'hasClients' | 'notes'>,
): ServiceSetup {
  const isErrorStatus = (status: number): boolean =>
    Number.isInteger(status) && status >= 400 && status < 600;
  if (!Array.isArray(expectedStatuses) || !expectedStatuses.every(isErrorStatus))
    throw new TypeError('expectedStatuses: expected statuses from 400 to 599, such as [409]');
  const problem = findExpectedFailuresProblem(expectedFailures, Object.keys(services));
  if (problem !== null) throw new TypeError(`expectedFailures: ${problem}`);
  const mocks = Object.keys(services).filter((name) => isMock(services[name]!));
  const entries = compileServiceHosts(hosts, { ...services, ...nodes });
  return {
    ...facts,
    mocks,
    expectedStatuses,
    expectedFailures,
    hosts: entries,
    responders: listResponders({ ...services, ...nodes }, entries),
    clusters: listClusters({ ...services, ...nodes }),
  };
}

/** Gives a replicated server its nodes, which learn about each other before they start. */
function joinCluster(entry: NodeSources[string], setup: ServiceSetup): NodeSources[string] {
  const [source, count] = isCounted(entry) ? entry : [entry];
  if (!isCluster(source)) return entry;
  const build: NodeBuilder = (env, record) => {
    const { tcp } = runtime.loaded.getMachines(env);
    tcp.hostTable.entries = setup.hosts;
    Primaries.of(tcp.simulation).clusters = setup.clusters;
    return source(env, record);
  };
  return [build, count ?? source.members];
}

/** Returns the first name that collides with one of `count` clients. */
export function findClientCollision(names: readonly string[], count: number): string | undefined {
  return names.find(
    (name) => name === CLIENT || (/^client[1-9]\d*$/.test(name) && Number(name.slice(6)) <= count),
  );
}

/** Lists the nodes for the service monitor, or returns null if there are no user services. */
function listMonitoredNodes(
  services: NonNullable<ServiceOptions['services']>,
  clients: readonly string[],
): MonitoredNodes | null {
  const programs = Object.entries(services).flatMap(([name, source]) => {
    if (typeof source === 'function' || isCounted(source) || source.job === true) return [];
    return listMembers(name, source);
  });
  if (programs.length === 0) return null;
  const done = Object.entries(services).flatMap(([name, source]) =>
    isMock(source) ? [[name, source.listSideEffects] as const] : [],
  );
  return { programs: new Set(programs), clients, done: new Map(done) };
}

/**
 * Replicas that need their own settings are written as separate services. They run the same
 * program, and their names end in a number or a single letter: `node1`, `node-a`.
 */
function listReplicaGroups(services: NonNullable<ServiceOptions['services']>): string[][] {
  const groups = new Map<string, string[]>();
  for (const [name, source] of Object.entries(services)) {
    if (typeof source === 'function' || isCounted(source) || source.job === true) continue;
    const entries = resolveServiceCommand(name, source).processes.map(({ entry }) => entry);
    const key = JSON.stringify([name.replace(/(?:\d+|(?<![a-z])[a-z])$/i, ''), entries]);
    groups.set(key, [...(groups.get(key) ?? []), ...listMembers(name, source)]);
  }
  return [...groups.values()].filter(({ length }) => length > 1);
}

function isCounted(source: object): source is readonly [NodeSource, number] {
  return Array.isArray(source);
}

function isMock(source: object): source is Mock {
  return 'listSideEffects' in source;
}

type Body = (
  client: ServiceClient,
  open: (file: string) => unknown,
  env: NodeEnv,
) => Promise<unknown>;

function findClientFile({ clients }: ServiceOptions): string | null {
  return typeof clients === 'object' && 'entry' in clients ? resolveEntry(clients.entry) : null;
}

/** Resolves the client code, which is a function or a file that exports one. */
function resolveClients(
  { client, clients = client === undefined ? [] : 1 }: ServiceOptions,
  checkSource: CheckSource,
): {
  readonly client?: Body;
  readonly clients: number | readonly string[];
} {
  if (typeof clients === 'object' && 'entry' in clients) {
    const { entry, count = 1 } = clients;
    return { client: loadClientFile(resolveEntry(entry), checkSource), clients: count };
  }
  if (client === undefined) return { clients };
  return {
    client: (context, _, env) => {
      checker.loaded.classifyClient(env, selectClientBody(client, context.id), context.id);
      return client(context);
    },
    clients,
  };
}

/**
 * Loads the file inside the simulated client, so the modules that it imports also use simulated
 * time.
 */
function loadClientFile(file: string, checkSource: CheckSource): Body {
  const isSetupVisible = findSetupExport(file) !== null;
  return async (context, open, env) => {
    const exported = (await open(file)) as Readonly<Partial<Record<'client' | 'setup', unknown>>>;
    checker.loaded.prepareClient(env, checker.loaded.collectChecks(checkSource, exported));
    if (typeof exported.setup === 'function' && !isSetupVisible)
      throw new TypeError(
        `${relative(process.cwd(), file)} exports \`setup\` in a way that is not visible before the file runs: write \`export { setup }\` in this file`,
      );
    if (typeof exported.client !== 'function')
      throw new TypeError(
        `${relative(process.cwd(), file)} does not export a function \`client\`: add \`export async function client({ http, record, wait }) { ... }\``,
      );
    checker.loaded.classifyClient(env, exported.client, context.id);
    await (exported.client as (client: ServiceClient) => Promise<void>)(context);
  };
}

/** Starts recording the node's activity, and returns the simulated machines. */
function registerNode(env: NodeEnv, role: 'client' | 'service', setup: ServiceSetup): Machines {
  const machines = runtime.loaded.getMachines(env);
  machines.tcp.hostTable.entries = setup.hosts;
  for (const message of setup.notes)
    machines.tcp.simulation.limits.note({ kind: 'compose', message });
  const activity = runtime.loaded.getActivity(machines.tcp.machineOf(env.id));
  ServiceActivity.register(machines.tcp, activity, role, setup);
  return machines;
}

export function resolveEntry(entry: string | URL): string {
  return entry instanceof URL ? fileURLToPath(entry) : resolve(entry);
}

/** Also adds the service's processes to `programs`, and its settings to `variables`. */
function createServiceBuilder(
  name: string,
  service: Service,
  setup: ServiceSetup,
  programs: ProgramSource[],
  variables: EnvEntry[],
): NodeBuilder {
  const command = resolveServiceCommand(name, service);
  programs.push(...command.processes);
  const notes = describeOmissions(name, command);
  const mounts = compileVolumes(`services.${name}.volumes`, service.volumes);
  const own = [...command.processes.flatMap(listProgramVariables), ...listMountVariables(mounts)];
  addVariables(own);
  variables.push(...own);
  const builder: NodeBuilder = (node) => {
    const machines = registerNode(node, 'service', setup);
    const { system } = machines.files.machineOf(node.id);
    machines.files.volumes.mountAll(system, mounts);
    for (const path of service.tmpfs ?? [])
      machines.files.volumes.clearTmpfs(system, toPosixPath(resolve(path)));
    const activity = runtime.loaded.getActivity(machines.tcp.machineOf(node.id));
    activity.awaitedText = service.ready?.log;
    activity.stopSignal = service.stopSignal ?? activity.stopSignal;
    for (const message of notes)
      machines.tcp.simulation.limits.note({ kind: 'ignored-setting', message });
    return runtime.loaded.startCommand(machines, node, command.plan);
  };
  return registerDefinition(builder, { settings: [command.plan, notes, setup], mounts });
}

function createClientBuilder(
  body: Body,
  setup: ServiceSetup,
  checks: CheckSource,
  hook: SetupHook | null,
): NodeBuilder {
  return (env, record) => {
    const { simulation } = runtime.loaded.getMachines(env).tcp;
    const program = checker.loaded.createChecker(env, checks, () => getSetupData(simulation));
    if (program !== null) return program;
    const machines = registerNode(env, 'client', setup);
    checker.loaded.prepareClient(env, checks.checks);
    machines.tcp.hostTable.clients.add(env.id);
    return runtime.loaded.createFunctionProcess<ServiceClient>(
      machines,
      env,
      (context, open) =>
        isSetupRequested(simulation)
          ? runSetupHook(
              hook!,
              simulation,
              { ...context, replay: checker.loaded.createReplay(context.http, simulation) },
              open,
            )
          : body(context, open, env),
      (http, load) => ({
        ...checker.loaded.createClientTools(env, load),
        id: Number(env.name.slice(CLIENT.length)) - 1,
        http,
        record,
        data: getSetupData(simulation),
      }),
    );
  };
}
