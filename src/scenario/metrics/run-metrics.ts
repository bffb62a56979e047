// Overview: This folder computes the metrics of a run after it has ended. run-metrics.ts merges the
// protocol's own metrics with the store metrics: availability, staleness and latency, derived from
// the client history alone. store-metric-table.ts defines those, and store-metrics.ts computes
// them.

import type { History } from '../../history/history.ts';
import { isStoreModel } from './by-operation.ts';
import { STORE_METRICS } from './store-metric-table.ts';
import { measureStore } from './store-metrics.ts';
import type { StoreRun } from './store-run.ts';
import type { Figure, FigureDefinition, ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import { getFaultDefinition } from '../../sim/faults/fault-kinds.ts';
import { findPartitionPeriods } from '../../sim/network/sides.ts';
import { CLIENT_CRASHED } from '../run/client-driver.ts';
import { listRecordingNodes, getClientName } from '../run/client-names.ts';
import type { World } from '../run/world.ts';

/** Returns true if the protocol's clients read and write registers, so the store metrics apply. */
export function isStore({
  model,
  specification,
}: Pick<ProtocolDefinition, 'model' | 'specification'>): boolean {
  return specification === undefined && isStoreModel(model);
}

/** Returns the definitions of all metrics that a run can have, the protocol's own first. */
export function listMetricDefinitions(protocol: ProtocolDefinition): readonly FigureDefinition[] {
  const protocolMetrics = protocol.figureTable ?? [];
  return isStore(protocol)
    ? [...protocolMetrics, ...omitOverridden(protocolMetrics, STORE_METRICS)]
    : protocolMetrics;
}

export function listMetricNames(protocol: ProtocolDefinition): readonly string[] {
  const names = listMetricDefinitions(protocol).map(({ name }) => name);
  return [...new Set([...(protocol.figureNames ?? []), ...names])];
}

/** Returns the metrics of a run: those of the protocol's monitor, then the store metrics. */
export function measureRun(world: World, history: History): readonly Figure[] {
  const protocolMetrics = world.figures();
  return isStore(world.scenario.protocol) && history.length > 0
    ? [
        ...protocolMetrics,
        ...omitOverridden(protocolMetrics, measureStore(createStoreRun(world, history))),
      ]
    : protocolMetrics;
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

/** Omits the store metrics that the protocol also defines, because its own are more precise. */
function omitOverridden<T extends { readonly name: string }>(
  protocolMetrics: readonly { readonly name: string }[],
  common: readonly T[],
): readonly T[] {
  const names = new Set(protocolMetrics.map(({ name }) => name));
  return common.filter(({ name }) => !names.has(name));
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
    workloadEndUs,
    endUs,
    firstFaultUs: Math.min(...harmed.map(({ startUs }) => startUs ?? Infinity)),
    partitions: findPartitionPeriods(network.cuts ?? [], servers, hosts.length, workloadEndUs),
    nodeOf: (process) => nodes.get(getClientName(process, recorders)) ?? -1,
    peers: world.partners?.all() ?? [],
    crashError: CLIENT_CRASHED,
  };
}
