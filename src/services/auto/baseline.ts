// Overview: The fault profile `auto`. baseline.ts runs a simulation once without random faults, to
// learn which services talk to which and when. system-model.ts turns that into possible targets,
// themes.ts says which faults belong together, and auto-schedule.ts draws a schedule for a seed.

import {
  AmbientAccessError,
  CallLog,
  EndlessEventError,
  FILE_CHANGE,
  Primaries,
  type Call,
  type CallLogOptions,
  type ClusterLayout,
  type Trace,
} from '../../sim/index.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import { ActiveRun } from '../../scenario/runner/active-run.ts';
import type { World } from '../../scenario/run/world.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import { ClockUse } from '../runtime/index.ts';
import { createExtension } from './extend-duration.ts';

/** The seed of the baseline that `auto` uses for every other seed. */
export const BASELINE_SEED = '1';

/** The time after `duration` in which a baseline looks for periodic jobs. */
const MAX_LOOK_AHEAD_US = 300_000_000;
/** Idle time is free, but a service that polls would make the look-ahead slow. */
const MAX_LOOK_AHEAD_EVENTS = 4_000;
const PHASE = 'running the baseline without faults';

/**
 * A `service` runs the user's code, a `server` is a database or broker, a `mock` is an `http()`
 * stub, and a `setup` node is a job or a health check.
 */
type NodeRole = 'client' | 'service' | 'server' | 'mock' | 'setup';

export interface BaselineNode {
  readonly name: string;
  /** The name that all replicas share: `api` for api1. */
  readonly service: string;
  readonly role: NodeRole;
  /** The replicated server that the node is a member of. Sentinels are not members. */
  readonly cluster: ClusterLayout | null;
  /** True if the node was a primary of its cluster at some time. */
  readonly isPrimary: boolean;
  /** The times at which the node changed a file after set-up, since the end of set-up. */
  readonly fileChangesUs: readonly number[];
  readonly isHttpMock: boolean;
  readonly clockUse: Readonly<Pick<ClockUse, 'readsClock' | 'schedulesWork' | 'zones'>>;
}

/** The activity of a simulation in its fault phase, without random faults. */
export interface Baseline {
  /** Indexed by the `from` and `to` of a call. */
  readonly nodes: readonly BaselineNode[];
  /** All calls in the order in which they were sent, including those of the set-up. */
  readonly calls: readonly Call[];
  /** The calls after `duration`. Only a baseline with sites has them, if its clients have finished. */
  readonly lateCalls: readonly Call[];
  /** The number of leading `calls` that belong to the set-up, which faults cannot affect. */
  readonly setupCallCount: number;
  /** The true time at which set-up ended. Subtract it from a call's times to get fault times. */
  readonly originUs: number;
  /** The time by which every client had returned, since the end of set-up, or else Infinity. */
  readonly clientsEndUs: number;
  /** The number of events up to the end of the fault phase. */
  readonly events: number;
  /** Whether the calls have their `site` and `parent`. */
  readonly hasSites: boolean;
  /** Whether the calls have their `files`. */
  readonly hasFiles: boolean;
}

const baselines = new WeakMap<Scenario, Map<string, Baseline>>();

/**
 * Returns the baseline of a scenario with services. It is computed once in each thread, and again if
 * it lacks the call sites. Those are slow to find, and only the systematic plan needs them.
 * The same goes for the files of each call, which only `fuzz --changed` needs.
 */
export function getBaseline(
  scenario: Scenario,
  seed: string = BASELINE_SEED,
  { sites = true, files = false }: CallLogOptions = {},
): Baseline {
  const known = baselines.get(scenario)?.get(seed);
  if (known !== undefined && (known.hasSites || !sites) && (known.hasFiles || !files)) return known;
  const { baseline } = recordBaseline(scenario, seed, { sites, files });
  setBaseline(scenario, baseline, seed);
  return baseline;
}

/**
 * Runs a baseline. The hash is that at the end of `duration`.
 * @param prepare Called before the first event.
 */
export function recordBaseline(
  scenario: Scenario,
  seed: string,
  { sites = true, files = false }: CallLogOptions,
  prepare?: (world: World) => void,
): { readonly baseline: Baseline; readonly hash: string } {
  const run = startBaseline(scenario, seed);
  prepare?.(run.world);
  const read = observeBaseline(run.world, sites, files);
  const isComplete = runFaultPhase(run);
  const [baseline, hash] = [read(), run.trace.hash()];
  const looksAhead = sites && isComplete && baseline.clientsEndUs < Infinity;
  return {
    baseline: looksAhead ? { ...baseline, lateCalls: lookAhead(run, baseline) } : baseline,
    hash,
  };
}

/** Repeats {@link recordBaseline} for its hash alone. */
export function hashBaseline(
  scenario: Scenario,
  seed: string,
  prepare: (world: World) => void,
): string {
  const run = startBaseline(scenario, seed);
  prepare(run.world);
  runFaultPhase(run);
  return run.trace.hash();
}

function startBaseline(scenario: Scenario, seed: string): ActiveRun {
  // The heal would start the checks, so it must come after the look-ahead.
  const schedule = [...scenario.faults, createExtension(scenario, 2 * MAX_LOOK_AHEAD_US)];
  return new ActiveRun(scenario, { seed, schedule, trace: 'events' });
}

/** Runs until the end of `duration`. Returns false if the run has ended earlier. */
function runFaultPhase(run: ActiveRun): boolean {
  const { simulation, scenario } = run.world;
  run.world.whenStarted(() => {
    stopAfter(run.world, scenario.durationUs);
  });
  run.advance(Infinity, PHASE);
  return simulation.elapsedUs >= scenario.durationUs;
}

function stopAfter({ simulation }: World, delayUs: number): void {
  simulation.control(simulation.nowUs + delayUs, 'end of baseline', () => {
    simulation.stop();
  });
}

/** Continues a baseline after `duration`, and returns the further calls. */
function lookAhead(run: ActiveRun, known: Baseline): Call[] {
  const { simulation, scenario } = run.world;
  // Half of the events are left for the fault, the recovery and the checks.
  const maxEvents = Math.min(run.trace.events + MAX_LOOK_AHEAD_EVENTS, scenario.maxEvents / 2);
  stopAfter(run.world, MAX_LOOK_AHEAD_US);
  try {
    run.advance(maxEvents, PHASE);
  } catch (error) {
    // Code that cannot be simulated must not abort a scenario that ends before it runs.
    if (error instanceof AmbientAccessError || error instanceof EndlessEventError) return [];
    throw error;
  }
  if (simulation.limits.rejectedAt !== null) return [];
  return CallLog.of(simulation).calls.slice(known.calls.length);
}

/** Returns a baseline whose `calls` include the late ones. */
export function includeLateCalls(baseline: Baseline): Baseline {
  return { ...baseline, calls: [...baseline.calls, ...baseline.lateCalls], lateCalls: [] };
}

/** Supplies a baseline that the caller has recorded with {@link observeBaseline}. */
export function setBaseline(scenario: Scenario, baseline: Baseline, seed = BASELINE_SEED): void {
  baselines.set(
    scenario,
    (baselines.get(scenario) ?? new Map<string, Baseline>()).set(seed, baseline),
  );
}

/** Call this before the first event. Call the result after the fault phase. */
export function observeBaseline(world: World, sites = true, files = false): () => Baseline {
  const { simulation, scenario } = world;
  const { calls } = CallLog.of(simulation, { sites, files });
  const processes = observeProcesses(world);
  let setup = { callCount: Infinity, rows: Infinity };
  world.whenStarted(() => {
    setup = { callCount: calls.length, rows: simulation.trace.rows };
  });
  return () => {
    const { originUs } = simulation;
    const { clusters, tenures } = Primaries.of(simulation);
    const changes = listFileChanges(simulation.trace, setup.rows, scenario.durationUs);
    const kept = calls.filter(({ sent }) => sent.atUs < originUs + scenario.durationUs);
    return {
      nodes: simulation.hosts.map(({ id, name }) => ({
        name,
        service: findServiceName(world, id),
        role: findRole(world, id),
        cluster: clusters.find(({ members }) => members.includes(name)) ?? null,
        isPrimary: tenures.some(({ node }) => node === name),
        fileChangesUs: changes.get(id) ?? [],
        isHttpMock: scenario.subject.httpMocks.includes(name),
        clockUse: processes.clockUses[id]!,
      })),
      calls: kept,
      lateCalls: [],
      setupCallCount: Math.min(setup.callCount, kept.length),
      originUs,
      clientsEndUs: processes.clientsEndUs,
      events: processes.events,
      hasSites: sites,
      hasFiles: files,
    };
  };
}

interface ProcessFacts {
  readonly clockUses: readonly ClockUse[];
  clientsEndUs: number;
  events: number;
}

/** It stops at the end of the fault phase, because only some baselines run on from there. */
function observeProcesses({ simulation, scenario }: World): ProcessFacts {
  const facts = { clockUses: ClockUse.start(simulation), clientsEndUs: Infinity, events: 0 };
  const { observer } = simulation;
  const onEvent = (event: number): void => {
    observer?.onEvent?.(event);
    const { elapsedUs } = simulation;
    const activity = ServiceActivity.find(simulation);
    if (elapsedUs >= scenario.durationUs) ClockUse.stop(simulation);
    else if (activity !== null) {
      facts.events = event;
      for (const [id, { listTimers }] of activity.services)
        facts.clockUses[id]!.endEvent(listTimers);
      const isActive = [...activity.clients.values()].some(({ hasFinished }) => !hasFinished);
      facts.clientsEndUs = isActive ? Infinity : Math.min(facts.clientsEndUs, elapsedUs);
    }
  };
  simulation.observer = { ...observer, onEvent };
  return facts;
}

function listFileChanges(trace: Trace, firstRow: number, endUs: number): Map<number, number[]> {
  const changes = new Map<number, number[]>();
  for (let index = firstRow; index < trace.rows; index += 1) {
    const { kind, node, timeUs } = trace.row(index);
    if (kind !== FILE_CHANGE || timeUs >= endUs) continue;
    if (!changes.has(node)) changes.set(node, []);
    changes.get(node)!.push(timeUs);
  }
  return changes;
}

function findServiceName({ simulation, scenario }: World, node: number): string {
  const name = simulation.nameOf(node);
  if (scenario.clients.includes(name)) return name.replace(/\d+$/, '');
  return ServiceActivity.find(simulation)?.getServiceName(node) ?? name;
}

function findRole({ simulation, scenario }: World, node: number): NodeRole {
  const name = simulation.nameOf(node);
  const activity = ServiceActivity.find(simulation);
  if (scenario.clients.includes(name)) return 'client';
  if (scenario.subject.setupNodes.includes(name)) return 'setup';
  if (activity?.services.has(node) === true) return 'service';
  return activity?.setup.mocks.includes(name) === true ? 'mock' : 'server';
}
