import type { History } from '../../history/index.ts';
import { isStore } from '../metrics/by-operation.ts';
import { measureKeys } from '../metrics/key-metrics.ts';
import { measureServers } from '../metrics/server-metrics.ts';
import { measureStore } from '../metrics/store-metrics.ts';
import type { StoreRun } from '../metrics/store-run.ts';
import type { Figure } from '../../protocols/index.ts';
import { findPartitionPeriods, getFaultDefinition } from '../../sim/index.ts';
import { CLIENT_CRASHED } from './client-driver.ts';
import { listRecordingNodes, getClientName } from './client-names.ts';
import type { World } from './world.ts';
import { appendMetrics } from '../metrics/metric-definitions.ts';
import type { PropertyResult, RunResult } from './run-result.ts';

/** Returns the metrics of a run: the protocol's own, the store metrics, and the servers' load. */
export function measureRun(world: World, history: History): readonly Figure[] {
  if (world.frozenMetrics !== null) return world.frozenMetrics;
  const hasStore = isStore(world.scenario.subject) && history.length > 0;
  const run = hasStore ? createStoreRun(world, history) : null;
  const keyNames = world.scenario.workload?.keyNames ?? [];
  const store = run === null ? [] : appendMetrics(measureStore(run), measureKeys(run, keyNames));
  const load = measureServers(world.simulation, world.servers, world.stations);
  return appendMetrics(appendMetrics(world.figures(), store), load);
}

/**
 * Computes a run's metrics lazily, because most campaigns never read them. It is a class because V8
 * allocates the getter of an object literal in the old generation, which would keep the world alive
 * until the next full collection.
 */
export class MeasuredRun {
  readonly #world: World;
  readonly #history: History;
  #metrics: readonly Figure[] | null = null;

  constructor(world: World, history: History) {
    this.#world = world;
    this.#history = history;
  }

  get figures(): readonly Figure[] {
    return (this.#metrics ??= measureRun(this.#world, this.#history));
  }
}

/** Returns a copy of the result with other properties. */
export function withProperties(
  result: RunResult,
  properties: readonly PropertyResult[],
): RunResult {
  const fields = { ...result, properties };
  // A result that was returned to a caller has its own `figures`, but the class computes them.
  Reflect.deleteProperty(fields, 'figures');
  return Object.assign(new MeasuredRun(result.world, result.history), fields);
}

/** Extracts the inputs of the store metrics from a run. */
export function createStoreRun(world: World, history: History): StoreRun {
  const { scenario, simulation, servers, network } = world;
  const endUs = simulation.elapsedUs;
  const workloadEndUs = Math.min(scenario.durationUs, endUs);
  const recorders = listRecordingNodes(scenario);
  const { hosts } = simulation;
  const nodes = new Map(hosts.map(({ id, name }) => [name, id]));
  const effective = world.faults.reports().filter(({ effect }) => effect > 0);
  const harmed = effective.filter(({ kind }) => getFaultDefinition(kind).harmless !== true);
  return {
    history,
    workloadStartUs: scenario.workload?.fromUs ?? 0,
    workloadEndUs,
    endUs,
    firstFaultUs: Math.min(...harmed.map(({ startUs }) => startUs ?? Infinity)),
    firstDisturbanceUs: Math.min(...effective.map(({ startUs }) => startUs ?? Infinity)),
    partitions: findPartitionPeriods(network.cuts ?? [], servers, hosts.length, workloadEndUs),
    nodeOf: (process) => nodes.get(getClientName(process, recorders)) ?? -1,
    peers: world.partners?.all() ?? [],
    crashError: CLIENT_CRASHED,
    isUnderLoad: scenario.workload?.arrivals !== undefined || world.stations.size > 0,
  };
}
