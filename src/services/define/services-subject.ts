// Overview: This folder turns `simulation()`, `simulate()` and services files into scenarios.
// services.ts converts their services to nodes, this file makes a subject of the nodes, and
// service-checks.ts gives it what the core needs to check, search and explain its runs.

import type { Consistency, Model, ModelName } from '../../checker/index.ts';
import { fillDefaults, type ClientContext, type ServerContext } from '../../protocols/index.ts';
import { IncarnationEnv, type NodeProgram } from '../../sim/index.ts';
import {
  createBuilders,
  listClientNames,
  listNodeNames,
  type NodeSources,
} from '../../scenario/model/node-source.ts';
import type { LifecyclePlan } from '../lifecycle/plan.ts';
import { prepareJobs } from '../lifecycle/prepared-jobs.ts';
import { Supervisor } from '../lifecycle/supervisor.ts';
import type { ServiceNodes } from './services.ts';
import { createServiceWatchdog, runtime } from '../lifecycle/service-runtime.ts';
import {
  getRules,
  instantiateRules,
  type RuleMonitor,
  type RuleSet,
} from '../checks/rule-monitor.ts';
import { type RunSubject } from '../../scenario/model/subject.ts';
import { mapValues } from '../../util/index.ts';
import type { CheckedSubject } from '../../scenario/checks/service-checks.ts';
import { NODE_MEMBERS, SERVICE_MEMBERS } from './service-checks.ts';
import { withProcessChecks } from './process-checks.ts';

/** A planted bug: faulty versions of some nodes, which show whether the rules detect it. */
export interface PlantedNodes {
  /** One sentence that describes the bug. */
  readonly mutation?: string;
  /**
   * Replacements for the nodes of the same names. A count is ignored: the number of nodes stays the
   * same.
   */
  readonly nodes: NodeSources;
}

interface ServicesDefinition extends RuleSet, Partial<ServiceNodes> {
  readonly name: string;
  readonly nodes: NodeSources;
  readonly model?: ModelName | Model | null | undefined;
  readonly consistency?: readonly Consistency[] | undefined;
  readonly bugs?: Readonly<Record<string, PlantedNodes>>;
}

/** Builds the subject of `simulation()`, `simulate()`, `simTest()` and services files. */
export function createServicesSubject(definition: ServicesDefinition): CheckedSubject<RuleMonitor> {
  const { name, nodes, bugs = {}, model, consistency, watched, plan } = definition;
  const { always, eventually, clusters = [], programs = [] } = definition;
  const rules = [always, eventually].flatMap((some) => Object.keys(instantiateRules(some)));
  const setupNodes = plan?.setupNodes ?? [];
  const startNode = createNodeStarter(definition);
  const subject: CheckedSubject = {
    ...fillDefaults<RuleMonitor>({
      name,
      ...(model !== undefined && { model }),
      operations: [],
      createServer: startNode,
      createClient: (context) => Object.assign(startNode(context), { perform: () => undefined }),
    }),
    ...(watched === undefined ? NODE_MEMBERS : SERVICE_MEMBERS),
    ...(model === null && { withoutModel: () => 'note' }),
    isBuiltIn: false,
    needsTrace: false,
    hasEventualChecks: () => false,
    serviceNodes: [...(watched?.programs ?? [])],
    replicaGroups: definition.replicaGroups ?? [],
    setupNodes,
    hasCalendar: definition.hasCalendar ?? false,
    variables: definition.variables,
    shellNames: definition.shellNames,
    httpMocks: definition.httpMocks ?? [],
    clusters,
    requiredNodes: [...listRequiredNodes(nodes), ...setupNodes],
    ...(plan !== undefined && { supervise: createSupervision(plan, definition) }),
    ...(consistency !== undefined && { consistency: () => consistency }),
    createWatchdog: () => createServiceWatchdog(programs),
    figures: (monitor) => getRules(monitor).services?.measure() ?? [],
    bugs: Object.entries(bugs).map(([id, { mutation = id }]) => ({
      id,
      mutation,
      source: name,
      caughtBy: [...rules, ...(model ? ['linearizable'] : [])],
      needs: [],
      rarity: 'medium',
    })),
  };
  return withProcessChecks(subject, definition) as CheckedSubject<RuleMonitor>;
}

type NodeContext = ServerContext<unknown, RuleMonitor> | ClientContext<unknown, RuleMonitor>;

function createNodeStarter(definition: ServicesDefinition): (context: NodeContext) => NodeProgram {
  const { nodes, bugs = {}, programs = [] } = definition;
  const correct = createBuilders(nodes);
  const names = Object.keys(correct);
  const { ownNodes = names } = definition;
  const clients = listClientNames(nodes, definition.clients ?? []);
  const planted = mapValues(bugs, (bug) => createBuilders(withPlanted(nodes, bug)));
  return ({ env, servers, bug, monitor, record }) => {
    // The shrinker may rename nodes. Such a node is identified by its position.
    const findByPosition = (): string =>
      clients[env.id - servers.length] ?? names[env.id] ?? env.name;
    const name = names.includes(env.name) ? env.name : findByPosition();
    const builders = planted[bug ?? ''] ?? correct;
    if (programs.length > 0) runtime.ifLoaded?.declarePrograms(env, programs);
    if (ownNodes.includes(name)) IncarnationEnv.watchCalls(env);
    // `--set clients` may add clients, which all have the same builder.
    const program = (builders[name] ?? builders[clients.at(-1)!]!)(env, record!);
    monitor?.onStart(env, name, program);
    return program;
  };
}

/** Each run starts from the state that the jobs left. They cannot use nodes that a bug replaces. */
export function createSupervision(
  plan: LifecyclePlan,
  { nodes, bugs = {} }: ServicesDefinition,
): NonNullable<RunSubject['supervise']> {
  const replaced = Object.values(bugs).flatMap((bug) => Object.keys(bug.nodes));
  const fixed = Object.entries(nodes).filter(([name]) => !replaced.includes(name));
  const builders = createBuilders(Object.fromEntries(fixed));
  const lifecycle = { ...plan, nodes: listNodeNames(nodes), builders };
  return (simulation, disks, options) => {
    const prepared = prepareJobs({ ...lifecycle, epochMs: simulation.epochMs });
    for (const host of simulation.hosts) prepared.states.get(host.name)?.restore(host, disks);
    if (prepared.volumes !== undefined) runtime.loaded.restoreVolumes(simulation, prepared.volumes);
    for (const note of prepared.notes) simulation.limits.note(note);
    return new Supervisor(simulation, plan, { ...options, prepared });
  };
}

/**
 * Lists the nodes that the shrinker must keep. Nodes address each other by id, so it may only
 * remove replicas that no individually named node follows, and never the first of a group.
 */
function listRequiredNodes(nodes: NodeSources): string[] {
  const entries = Object.entries(nodes);
  const lastNamed = entries.findLastIndex(([, entry]) => typeof entry === 'function');
  return entries.flatMap(([name, entry], index) => {
    const all = listNodeNames({ [name]: entry });
    return index <= lastNamed ? all : all.slice(0, 1);
  });
}

/** Replaces nodes with the planted bug's versions of them. */
function withPlanted(nodes: NodeSources, { nodes: planted }: PlantedNodes): NodeSources {
  return mapValues(nodes, (entry, name) => {
    const replacement = planted[name];
    if (replacement === undefined) return entry;
    const source = typeof replacement === 'function' ? replacement : replacement[0];
    return typeof entry === 'function' ? source : ([source, entry[1]] as const);
  });
}
