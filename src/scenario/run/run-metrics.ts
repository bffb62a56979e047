// Overview: This folder computes the metrics of a run after it has ended. run-metrics.ts merges the
// protocol's own metrics with the store metrics: availability, staleness and latency, derived from
// the client history alone. store-metric-table.ts defines those, and store-metrics.ts computes
// them. server-metrics.ts adds the load on each server that has a capacity.

import type { History } from '../../history/index.ts';
import { isStore } from '../metrics/by-operation.ts';
import { defineKeyAvailability, measureKeys } from '../metrics/key-metrics.ts';
import { listServerMetrics, measureServers } from '../metrics/server-metrics.ts';
import { STORE_METRICS } from '../metrics/store-metric-table.ts';
import { measureStore } from '../metrics/store-metrics.ts';
import type { StoreRun } from '../metrics/store-run.ts';
import type { Figure, FigureDefinition, ProtocolDefinition } from '../../protocols/index.ts';
import { findPartitionPeriods, getFaultDefinition } from '../../sim/index.ts';
import { CLIENT_CRASHED } from './client-driver.ts';
import { listRecordingNodes, getClientName } from './client-names.ts';
import type { World } from './world.ts';

/**
 * Returns the definitions of all metrics that a run can have, the protocol's own first.
 * @param servers The servers whose load metrics to include.
 * @param keyNames The keys that the workload lists by name.
 */
export function listMetricDefinitions(
  protocol: ProtocolDefinition,
  servers: readonly string[] = [],
  keyNames: readonly string[] = [],
): readonly FigureDefinition[] {
  const store = appendMetrics(STORE_METRICS, keyNames.map(defineKeyAvailability));
  const own = appendMetrics(protocol.figureTable ?? [], isStore(protocol) ? store : []);
  return appendMetrics(own, listServerMetrics(servers));
}

export function listMetricNames(
  protocol: ProtocolDefinition,
  servers: readonly string[],
  keyNames: readonly string[],
): readonly string[] {
  const names = listMetricDefinitions(protocol, servers, keyNames).map(({ name }) => name);
  return [...new Set([...(protocol.figureNames ?? []), ...names])];
}

/** Returns the metrics of a run: the protocol's own, the store metrics, and the servers' load. */
export function measureRun(world: World, history: History): readonly Figure[] {
  const hasStore = isStore(world.scenario.subject) && history.length > 0;
  const run = hasStore ? createStoreRun(world, history) : null;
  const keyNames = world.scenario.workload?.keyNames ?? [];
  const store = run === null ? [] : appendMetrics(measureStore(run), measureKeys(run, keyNames));
  return appendMetrics(appendMetrics(world.figures(), store), measureServers(world));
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

/** Appends the common metrics whose names are still free, because the others are more precise. */
function appendMetrics<T extends { readonly name: string }>(
  specific: readonly T[],
  common: readonly T[],
): readonly T[] {
  const names = new Set(specific.map(({ name }) => name));
  return [...specific, ...common.filter(({ name }) => !names.has(name))];
}

/** Extracts the inputs of the store metrics from a run. */
export function createStoreRun(world: World, history: History): StoreRun {
  const { scenario, simulation, servers, network } = world;
  const endUs = simulation.elapsedUs;
  const workloadEndUs = Math.min(scenario.durationUs, endUs);
  const recorders = listRecordingNodes(scenario);
  const { hosts } = simulation;
  const nodes = new Map(hosts.map(({ id, name }) => [name, id]));
  const harmed = world.faults
    .reports()
    .filter(({ effect, kind }) => effect > 0 && getFaultDefinition(kind).harmless !== true);
  return {
    history,
    workloadStartUs: scenario.workload?.fromUs ?? 0,
    workloadEndUs,
    endUs,
    firstFaultUs: Math.min(...harmed.map(({ startUs }) => startUs ?? Infinity)),
    partitions: findPartitionPeriods(network.cuts ?? [], servers, hosts.length, workloadEndUs),
    nodeOf: (process) => nodes.get(getClientName(process, recorders)) ?? -1,
    peers: world.partners?.all() ?? [],
    crashError: CLIENT_CRASHED,
    isUnderLoad: scenario.workload?.arrivals !== undefined || world.stations.size > 0,
  };
}
