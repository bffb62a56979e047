// Migrations and seed scripts give the same result for every seed. They run once per thread and start
// date, in a simulation of their own with a fixed seed. Every run starts from the state that they left.
// A single run does the same, so it has the same hash as in a campaign. `job-cache.ts` keeps
// the result for later commands.

import type { DatabaseEngine, RecordedCall } from '../servers/index.ts';
import {
  collectListings,
  DiskArray,
  Network,
  Simulation,
  type NodeEnv,
  type NodeProgram,
  type RunNote,
  type SavedVolumes,
} from '../../sim/index.ts';
import { getOrCreate, runPhase } from '../../util/index.ts';
import { DEFAULT_DISK, DEFAULT_LINK } from '../../scenario/compile/network.ts';
import type { NodeBuilder } from '../../scenario/model/node-source.ts';
import { createServiceWatchdog, runtime } from './service-runtime.ts';
import { JobCache, type StoredJobs } from './job-cache.ts';
import { findDependencies, type LifecyclePlan, type PlannedService } from './plan.ts';
import {
  findEngine,
  isRestorable,
  rebuildDatabase,
  saveDatabase,
  toDiskState,
  type NodeState,
  type StoredState,
} from './server-states.ts';
import { Supervisor } from './supervisor.ts';

const SEED = 'jobs';
const MAX_EVENTS = 5_000_000;
/** The time that servers get to handle the last requests, and again to shut down. */
const SETTLE_US = 1_000_000;

/** A plan with all nodes of its simulation. */
interface Lifecycle extends LifecyclePlan {
  readonly nodes: readonly string[];
  readonly epochMs: number;
  /** The builders of the nodes that are the same in every run: no planted bug replaces them. */
  readonly builders: Readonly<Record<string, NodeBuilder>>;
}

/** The result of the jobs that ran before the simulation. */
interface PreparedJobs {
  readonly jobs: readonly string[];
  /** The simulated time at which a run continues, so that no stored timestamp is in its future. */
  readonly endUs: number;
  readonly states: ReadonlyMap<string, NodeState>;
  readonly volumes?: SavedVolumes | undefined;
  readonly notes: readonly RunNote[];
}

type JobsResult = Omit<PreparedJobs, 'jobs'>;

/** Sees each program that a builder has created, and returns the one that the node runs. */
type OnBuilt = (env: NodeEnv, program: NodeProgram) => NodeProgram;

const NO_JOBS: PreparedJobs = { jobs: [], endUs: 0, states: new Map(), notes: [] };

const results = new WeakMap<object, Map<number, PreparedJobs>>();

/** Returns {@link NO_JOBS} if the jobs have to be part of each run. */
export function prepareJobs(lifecycle: Lifecycle): PreparedJobs {
  const byDate = getOrCreate(results, lifecycle.services, () => new Map<number, PreparedJobs>());
  const known = byDate.get(lifecycle.epochMs);
  if (known !== undefined && [...known.states.values()].every(({ isAvailable }) => isAvailable))
    return known;
  const jobs = lifecycle.services.filter((service) => isIndependentJob(lifecycle, service));
  const prepared = jobs.length === 0 ? NO_JOBS : restoreOrRunJobs(lifecycle, jobs);
  byDate.set(lifecycle.epochMs, prepared);
  return prepared;
}

function isIndependentJob(lifecycle: Lifecycle, service: PlannedService): boolean {
  return (
    service.job === true &&
    service.nodes.every((node) => node in lifecycle.builders) &&
    findDependencies(lifecycle, service).every(
      (other) => !other.isProgram || isIndependentJob(lifecycle, other),
    )
  );
}

function restoreOrRunJobs(lifecycle: Lifecycle, jobs: readonly PlannedService[]): PreparedJobs {
  const { nodes, builders, epochMs, programs = [] } = lifecycle;
  const servers = lifecycle.services.filter((service) =>
    service.nodes.every((node) => isRestorable(builders[node])),
  );
  const services = [...servers, ...jobs];
  const cache = JobCache.open({ services, nodes, builders, programs, epochMs });
  const names = jobs.map(({ name }) => name);
  const restored =
    cache?.read((stored) =>
      runPhase(`restoring ${names.join(', ')}`, () => restoreJobs(lifecycle, stored)),
    ) ?? null;
  if (restored !== null) return { jobs: names, ...restored };

  const recordings = new Map<string, { engine: DatabaseEngine; calls: RecordedCall[] }>();
  const startRecording: OnBuilt = (env, program) => {
    const engine = findEngine(program);
    if (cache === null || engine?.recorder === undefined || env.incarnation > 1) return program;
    const calls: RecordedCall[] = [];
    engine.recorder.recordTo(calls);
    recordings.set(env.name, { engine, calls });
    return program;
  };
  const listed = new Set<string>();
  let result: JobsResult | null;
  try {
    result = collectListings(listed, () => runJobs(lifecycle, services, startRecording));
  } finally {
    for (const { engine } of recordings.values()) engine.recorder!.recordTo(null);
  }
  if (result === null) return NO_JOBS;
  const { endUs, volumes, notes } = result;
  const states = new Map<string, StoredState>();
  for (const [node, { disk }] of result.states) {
    const calls = recordings.get(node)?.calls;
    if (disk !== undefined) states.set(node, { disk });
    else if (calls !== undefined) states.set(node, { calls });
  }
  if (states.size === result.states.size && volumes?.trees.size === 0)
    cache?.write({ endUs, states, volumePaths: volumes.rootPaths, notes }, listed);
  return { jobs: names, ...result };
}

function createSimulation(
  { nodes, builders, epochMs, programs = [] }: Lifecycle,
  onBuilt: OnBuilt,
): { readonly simulation: Simulation; readonly disks: DiskArray } {
  const simulation = new Simulation({ seed: SEED, epochMs });
  for (const name of nodes)
    simulation.addNode(name, (env) => {
      runtime.loaded.declarePrograms(env, programs);
      return onBuilt(env, builders[name]!(env, undefined as never));
    });
  new Network(simulation, { profile: DEFAULT_LINK });
  return { simulation, disks: new DiskArray(simulation, DEFAULT_DISK) };
}

/** Returns null if a database responds differently than it did to the jobs. */
function restoreJobs(lifecycle: Lifecycle, stored: StoredJobs): JobsResult | null {
  // Building a server gives it an engine. The server itself never starts.
  const engines = new Map<string, DatabaseEngine | undefined>();
  const { simulation } = createSimulation(lifecycle, ({ name }, program) => {
    engines.set(name, findEngine(program));
    return {};
  });
  for (const { id, name } of simulation.hosts)
    if ('calls' in (stored.states.get(name) ?? {})) simulation.start(id);
  simulation.run({ maxEvents: MAX_EVENTS });
  const states = new Map<string, NodeState>();
  for (const [node, data] of stored.states) {
    const state =
      'disk' in data ? toDiskState(data.disk) : rebuildDatabase(engines.get(node), data.calls);
    if (state === null) return null;
    states.set(node, state);
  }
  const { endUs, notes, volumePaths } = stored;
  return { endUs, states, notes, volumes: { trees: new Map(), rootPaths: volumePaths } };
}

/** Any failure only disables the reuse. The run then repeats the jobs and reports it. */
function runJobs(
  lifecycle: Lifecycle,
  services: readonly PlannedService[],
  onBuilt: OnBuilt,
): JobsResult | null {
  const { builders, programs = [] } = lifecycle;
  const running = services.flatMap(({ nodes }) => nodes);
  const { simulation, disks } = createSimulation(lifecycle, onBuilt);
  const { hosts, limits } = simulation;
  simulation.watchdog = createServiceWatchdog(programs);
  limits.onReject = simulation.stop.bind(simulation);
  const contacted = new Set<number>();
  const progress = { isComplete: false };
  const supervisor = new Supervisor(
    simulation,
    { services, setupNodes: [], hook: null },
    {
      clients: lifecycle.nodes.filter((node) => !running.includes(node)),
      prepared: NO_JOBS,
      hasFaultActed: () => false,
      onReady: () => {
        progress.isComplete = true;
        simulation.stop();
      },
    },
  );
  simulation.observer = {
    onSend: (_from, to) => {
      contacted.add(to);
      if (!running.includes(simulation.nameOf(to))) simulation.stop();
    },
    onEvent: () => {
      supervisor.onEvent();
    },
    onNodeChange: (node, change) => {
      if (change === 'crash') supervisor.onCrash(node);
    },
  };
  simulation.run({ maxEvents: MAX_EVENTS });
  if (!progress.isComplete || !isClean(simulation)) return null;
  simulation.run({ untilUs: simulation.nowUs + SETTLE_US });
  const changed = hosts.filter(({ id, name }) => contacted.has(id) && isRestorable(builders[name]));
  const databases = new Map(changed.map((host) => [host, saveDatabase(host)]));
  const onDisk = changed.filter((host) => databases.get(host) === null);
  simulation.control(simulation.nowUs, 'stop servers', () => {
    for (const host of onDisk) host.askToStop();
  });
  if (onDisk.length > 0) simulation.run({ untilUs: simulation.nowUs + SETTLE_US });
  if (!isClean(simulation) || onDisk.some(({ isDown }) => !isDown)) return null;
  return {
    endUs: simulation.nowUs,
    states: new Map(
      changed.map((host) => [
        host.name,
        databases.get(host) ?? toDiskState(disks.diskOf(host.id).copy()),
      ]),
    ),
    volumes: runtime.loaded.saveVolumes(simulation),
    notes: limits.notes,
  };
}

/** A limit of the simulator that may affect a verdict has to be reached in the run itself. */
function isClean({ failures, limits }: Simulation): boolean {
  return (
    failures.length === 0 &&
    limits.unsupported.length === 0 &&
    limits.tolerated.every(({ probeError }) => probeError !== undefined)
  );
}
