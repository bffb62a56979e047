import { fact } from '../../util/index.ts';
import { nameMetric } from './name-metric.ts';
import type { Figure, FigureDefinition } from '../../protocols/index.ts';
import type { NodeId, Simulation, Station } from '../../sim/index.ts';

// The load on the servers that have a `capacity`, while the workload runs.

const UTILIZATION_MAX: FigureDefinition = {
  name: 'utilization-max',
  unit: 'percent',
  sentence: 'utilization of the busiest server',
  needs: 'a server with a capacity',
};

function defineRequests(server: string): FigureDefinition {
  return {
    ...nameMetric(
      fact`${server}-requests`,
      fact`requests that reached ${server}, including those that it rejected`,
    ),
    unit: 'count',
    needs: `a capacity for ${server}`,
    better: 'neither',
  };
}

function defineUtilization(server: string): FigureDefinition {
  return {
    ...nameMetric(
      fact`${server}-utilization`,
      fact`average percentage of the slots of ${server} that were in use`,
    ),
    unit: 'percent',
    needs: `a capacity for ${server}`,
  };
}

/** Returns the definitions of the load metrics of `servers`. */
export function listServerMetrics(servers: readonly string[]): readonly FigureDefinition[] {
  if (servers.length === 0) return [];
  return [UTILIZATION_MAX, ...servers.map(defineRequests), ...servers.map(defineUtilization)];
}

/** Computes the metrics in the order of {@link listServerMetrics}. */
export function measureServers(
  simulation: Simulation,
  servers: readonly NodeId[],
  stations: ReadonlyMap<NodeId, Station>,
): readonly Figure[] {
  const loads = servers.flatMap((id) => {
    const station = stations.get(id);
    return station === undefined ? [] : [{ server: simulation.nameOf(id), ...station.load }];
  });
  const percents = loads.map(({ utilization }) => Math.round(1_000 * utilization) / 10);
  const values = [Math.max(...percents), ...loads.map(({ arrived }) => arrived), ...percents];
  return listServerMetrics(loads.map(({ server }) => server)).map(({ name, unit }, index) => ({
    name,
    unit,
    value: values[index]!,
  }));
}
