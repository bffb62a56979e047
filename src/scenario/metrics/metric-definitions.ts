// Overview: This folder defines the metrics of a run, and computes those of a store: availability,
// staleness and latency, derived from the client history alone. store-metric-table.ts defines those,
// and store-metrics.ts computes them. server-metrics.ts adds the load on each server that has a
// capacity. run/run-metrics.ts merges them with the protocol's own metrics.

import type { FigureDefinition, ProtocolDefinition } from '../../protocols/index.ts';
import { isStore } from './by-operation.ts';
import { defineKeyAvailability } from './key-metrics.ts';
import { listServerMetrics } from './server-metrics.ts';
import { STORE_METRICS } from './store-metric-table.ts';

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
  return [...new Set(names)];
}

/** Appends the common metrics whose names are still free, because the others are more precise. */
export function appendMetrics<T extends { readonly name: string }>(
  specific: readonly T[],
  common: readonly T[],
): readonly T[] {
  const names = new Set(specific.map(({ name }) => name));
  return [...specific, ...common.filter(({ name }) => !names.has(name))];
}
