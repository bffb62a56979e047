// Overview: This folder computes the metrics of a run after it has ended. run-metrics.ts merges the
// protocol's own metrics with the store metrics: availability, staleness and latency, derived from
// the client history alone. store-figure-table.ts defines those, and store-figures.ts computes
// them.

import type { History } from '../../history/history.ts';
import { isStoreModel } from './by-operation.ts';
import { STORE_FIGURES } from './store-figure-table.ts';
import { storeFigures } from './store-figures.ts';
import type { StoreRun } from './store-run.ts';
import type { Figure, FigureDefinition, ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import { definitionOf } from '../../sim/faults/fault-kinds.ts';
import { dividedSpans } from '../../sim/network/sides.ts';
import { CLIENT_CRASHED } from '../run/client-driver.ts';
import { askersOf, clientOf } from '../run/client-names.ts';
import type { World } from '../run/world.ts';

/** Returns true if the protocol's clients read and write registers, so the store metrics apply. */
export function isStore({
  model,
  specification,
}: Pick<ProtocolDefinition, 'model' | 'specification'>): boolean {
  return specification === undefined && isStoreModel(model);
}

/** Returns the definitions of all metrics that a run can have, the protocol's own first. */
export function figureTableOf(protocol: ProtocolDefinition): readonly FigureDefinition[] {
  const own = protocol.figureTable ?? [];
  return isStore(protocol) ? [...own, ...beside(own, STORE_FIGURES)] : own;
}

export function figureNamesOf(protocol: ProtocolDefinition): readonly string[] {
  const names = figureTableOf(protocol).map(({ name }) => name);
  return [...new Set([...(protocol.figureNames ?? []), ...names])];
}

/** Returns the metrics of a run: those of the protocol's monitor, then the store metrics. */
export function figuresOfRun(world: World, history: History): readonly Figure[] {
  const own = world.figures();
  return isStore(world.scenario.protocol) && history.length > 0
    ? [...own, ...beside(own, storeFigures(storeRun(world, history)))]
    : own;
}

/**
 * Computes a run's metrics lazily, because most campaigns never read them. It is a class because V8
 * allocates the getter of an object literal in the old generation, which would keep the world alive
 * until the next full collection.
 */
export class MeasuredRun {
  readonly #world: World;
  readonly #history: History;
  #figures: readonly Figure[] | null = null;

  constructor(world: World, history: History) {
    this.#world = world;
    this.#history = history;
  }

  get figures(): readonly Figure[] {
    return (this.#figures ??= figuresOfRun(this.#world, this.#history));
  }
}

/** Omits the store metrics that the protocol also defines, because its own are more precise. */
function beside<T extends { readonly name: string }>(
  own: readonly { readonly name: string }[],
  common: readonly T[],
): readonly T[] {
  const names = new Set(own.map(({ name }) => name));
  return common.filter(({ name }) => !names.has(name));
}

/** Extracts the inputs of the store metrics from a run. */
export function storeRun(world: World, history: History): StoreRun {
  const { scenario, simulation, servers, network } = world;
  const endUs = simulation.nowUs;
  const askedUntilUs = Math.min(scenario.durationUs, endUs);
  const askers = askersOf(scenario);
  const { hosts } = simulation;
  const nodes = new Map(hosts.map(({ id, name }) => [name, id]));
  const harmed = world.faults
    .reports()
    .filter(({ effect, kind }) => effect > 0 && definitionOf(kind).harmless !== true);
  return {
    history,
    askedUntilUs,
    endUs,
    calmUntilUs: Math.min(...harmed.map(({ startUs }) => startUs ?? Infinity)),
    divided: dividedSpans(network.cuts ?? [], servers, hosts.length, askedUntilUs),
    nodeOf: (process) => nodes.get(clientOf(process, askers)) ?? -1,
    partners: world.partners?.all() ?? [],
    clientDied: CLIENT_CRASHED,
  };
}
