import {
  CallLog,
  DiskArray,
  IncarnationEnv,
  SimulatedFiles,
  SimulatedTcp,
  type NodeEnv,
  type Realm,
  type SavedVolumes,
  type Simulation,
  type ContextKey,
} from '../../sim/index.ts';
import { createHostProject } from '../node-internals/index.ts';
import { ConnectionDecoder } from '../wire/index.ts';
import { CallSiteTracker } from './call-site-tracker.ts';
import { PortableStacks } from './portable-stacks.ts';
import { findObserverFactory } from './process-observer.ts';
import { listProjectFolders } from './project-folders.ts';
import { SharedRealm } from './shared-realm.ts';
import type { ProgramSource } from './process/process-sources.ts';
import type { RunResources } from './process-context.ts';
import type { ProcessPool } from './process-pool.ts';
import { getProjectPaths } from './paths/project-layout.ts';

export interface Machines extends RunResources {
  /** The pool of reusable processes. If null, every process loads its modules from scratch. */
  readonly pool: ProcessPool | null;
}

const MACHINES: ContextKey<Machines> = Symbol('machines');
const INITIAL_VOLUMES: ContextKey<SavedVolumes> = Symbol('initial volumes');
const POOL: ContextKey<ProcessPool> = Symbol('pool');
const REALM: ContextKey<SharedRealm> = Symbol('realm');
const PROGRAMS: ContextKey<readonly ProgramSource[]> = Symbol('programs');

/** Makes the directories of these programs readable. Call it before the first process boots. */
export function declarePrograms(env: NodeEnv, sources: readonly ProgramSource[]): void {
  IncarnationEnv.hostOf(env).simulation.context.set(PROGRAMS, sources);
}

/** Attaches a process pool. Call it before the first process of the simulation boots. */
export function attachProcessPool(simulation: Simulation, pool: ProcessPool): void {
  pool.beginRun();
  simulation.context.set(POOL, pool);
}

/** See the constructor of {@link SharedRealm}. Call it before the first process boots. */
export function deferScans(simulation: Simulation, onChange: () => void): void {
  simulation.context.set(REALM, new SharedRealm(onChange));
}

/** Sets the volumes that a simulation starts with. Call it before the first process boots. */
export function restoreVolumes(simulation: Simulation, saved: SavedVolumes): void {
  simulation.context.set(INITIAL_VOLUMES, saved);
}

/** Call this when the simulation has ended. */
export function saveVolumes(simulation: Simulation): SavedVolumes | undefined {
  return simulation.context.get(MACHINES)?.files.volumes.save();
}

/** Discards the pool after an aborted run, whose processes cannot be reused. */
export function clearProcessPool(simulation: Simulation): void {
  simulation.context.get(POOL)?.clear();
}

/**
 * Returns the `Machines` of the node's simulation. They are created when the first process boots,
 * before any I/O is in flight.
 */
export function getMachines(env: NodeEnv): Machines {
  const { simulation } = IncarnationEnv.hostOf(env);
  const known = simulation.context.get(MACHINES);
  if (known !== undefined) return known;
  const { disks } = simulation;
  if (!(disks instanceof DiskArray))
    throw new Error('services require a simulation with `disks: new DiskArray(...)`');
  const programs = simulation.context.get(PROGRAMS) ?? [];
  const paths = getProjectPaths(process.cwd(), programs);
  const created = {
    paths,
    tcp: new SimulatedTcp(simulation),
    files: new SimulatedFiles(simulation, disks, {
      project: createHostProject(listProjectFolders(process.cwd(), programs), paths),
    }),
    // An observer patches packages, which a pooled process would keep.
    pool:
      findObserverFactory(simulation) === undefined ? (simulation.context.get(POOL) ?? null) : null,
    callSites:
      simulation.trace.level === 'full' || simulation.callLog?.hasSites === true
        ? new CallSiteTracker(simulation)
        : null,
  };
  created.files.volumes.restore(simulation.context.get(INITIAL_VOLUMES));
  simulation.context.set(MACHINES, created);
  simulation.lineFinder = created.callSites;
  // The checks, the summaries and the rows of a full trace all read this one record of requests.
  CallLog.of(simulation);
  simulation.createCallDecoder = (sink) => new ConnectionDecoder(sink);
  const realm = created.pool?.realm ?? simulation.context.get(REALM) ?? new SharedRealm();
  realm.beginRun((name) => {
    simulation.limits.reject({
      node: env.name,
      feature: 'changing a built-in function or object after start-up',
      message: `A process changed the built-in ${name} after it had loaded its files. All simulated processes share that object, so the change would survive a restart. Keep the state in a variable, or make the first change at the top level of a file.`,
    });
  });
  simulation.realm = combineRealms(
    ...PortableStacks.createForEachContext(),
    realm,
    ...(created.callSites === null ? [] : [created.callSites]),
  );
  simulation.guard.adopt(simulation.realm);
  return created;
}

export function combineRealms(...parts: readonly Realm[]): Realm {
  return {
    enter: () => {
      for (const part of parts) part.enter();
    },
    leave: () => {
      for (const part of parts.toReversed()) part.leave();
    },
    switchTo: (globals) => {
      for (const part of parts) part.switchTo?.(globals);
    },
  };
}
