import type { Machines, ProgramSource } from '../runtime/index.ts';
import type { NodeEnv } from '../../sim/index.ts';
import {
  resolveServiceCommand,
  type LifecycleOptions,
  type Service,
  type ServiceOrigin,
} from '../project/index.ts';
import { withSentinels } from './clusters.ts';
import {
  listNodeNames,
  type NodeBuilder,
  type NodeSources,
} from '../../scenario/model/node-source.ts';
import type { ServiceOptions } from '../spec/service-options.ts';
import { checkLifecycle, listDependencies } from './check-lifecycle.ts';
import { createProbeBuilder, PROBE_NODE } from './command-probes.ts';
import { CallingModule } from './origin.ts';
import { lifecycleShape } from '../spec/lifecycle-schema.ts';

/** An entry of `services`, with its nodes. */
export interface PlannedService extends LifecycleOptions {
  readonly name: string;
  readonly nodes: readonly string[];
  /** False for a simulated server or a mock. */
  readonly isProgram: boolean;
  readonly origin: ServiceOrigin;
  /** The entry file and arguments of the last process, if the command has several steps. */
  readonly mainArgv: string | undefined;
}

/** The start order and the restart policies of a simulation. */
export interface LifecyclePlan {
  readonly programs?: readonly ProgramSource[];
  readonly services: readonly PlannedService[];
  /** The nodes that run only during set-up. Faults never select them. */
  readonly setupNodes: readonly string[];
  /** The place of the `setup` function, or null if there is none. */
  readonly hook: ServiceOrigin | null;
}

/**
 * Returns null if the simulation uses no lifecycle option. All its nodes then start at once.
 * @param nodes The nodes of each entry of `services`.
 * @param hook The place of the `setup` function.
 * @throws ScenarioError for an invalid option, an unknown dependency or a cycle.
 */
export function createLifecyclePlan(
  { services = {} }: ServiceOptions,
  nodes: NodeSources,
  hook: ServiceOrigin | null,
): LifecyclePlan | null {
  const entries = Object.entries(withSentinels(services)).map(([name, source]) => {
    const isProgram = typeof source !== 'function' && !Array.isArray(source);
    return { name, isProgram, options: isProgram ? pickOptions(source as Service) : {} };
  });
  const isUsed = entries.some(({ options }) =>
    Object.keys(lifecycleShape).some((key) => key in options),
  );
  if (!isUsed && hook === null) return null;
  const caller = new CallingModule();
  const planned = entries.map(({ name, isProgram, options }) => ({
    ...options,
    name,
    isProgram,
    nodes: listNodeNames({ [name]: nodes[name]! }),
    origin: options.origin ?? caller.locateService(name),
    mainArgv: isProgram ? findMainArgv(name, services[name] as Service) : undefined,
  }));
  checkLifecycle(planned);
  return {
    services: planned,
    setupNodes: [
      ...planned.filter(({ job }) => job === true).flatMap((job) => job.nodes),
      ...(planned.some(({ ready }) => ready?.command !== undefined) ? [PROBE_NODE] : []),
    ],
    hook,
  };
}

function findMainArgv(name: string, service: Service): string | undefined {
  const { plan, processes } = resolveServiceCommand(name, service);
  const last = processes.at(-1);
  return plan.kind === 'node' || last === undefined
    ? undefined
    : [last.entry, ...last.argv].join(' ');
}

/**
 * Returns the node that runs the commands of health checks, if there are any.
 * @param build Creates the builder of a program.
 */
export function createProbeNodes(
  { services = {}, nodes = {} }: ServiceOptions,
  plan: LifecyclePlan | null,
  build: (name: string, service: Service) => NodeBuilder,
  getMachines: (env: NodeEnv) => Machines,
): NodeSources {
  const commands = (plan?.services ?? []).flatMap(({ name, ready = {}, origin }) => {
    if (ready.command === undefined) return [];
    const { cwd, env, envFile } = services[name] as Service;
    const place = { file: origin.file, line: origin.lines?.ready ?? origin.line };
    const check = { command: ready.command, cwd, env, envFile, origin: place };
    return [[name, build(`${name}.ready`, check)] as const];
  });
  if (commands.length === 0) return {};
  if (PROBE_NODE in services || PROBE_NODE in nodes)
    throw new TypeError(`"${PROBE_NODE}" is reserved for \`ready.command\`: rename the service`);
  return { [PROBE_NODE]: createProbeBuilder(new Map(commands), getMachines) };
}

function pickOptions({ dependsOn, ready, job, restart, origin }: Service): LifecycleOptions {
  const options = Object.entries({ dependsOn, ready, job, restart, origin });
  return Object.fromEntries(options.filter(([, value]) => value !== undefined));
}

/** Returns the services that `service` waits for. */
export function findDependencies(plan: LifecyclePlan, service: PlannedService): PlannedService[] {
  const names = listDependencies(service).map(([name]) => name);
  return plan.services.filter(({ name }) => names.includes(name));
}
