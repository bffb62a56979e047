import type { RunResult, Scenario } from '../../scenario/index.ts';
import { binSeries, type TimeBins } from '../text/series-peaks.ts';
import {
  binKeySuccess,
  binRequests,
  SECOND_US,
  type BinnedRequests,
  type KeySuccess,
} from './load-series.ts';
import { chooseLoadBins } from './load-window.ts';
import type { StationProbe } from './station-probe.ts';

/** The input of the load picture, besides the trace and the protocol's time series. */
export interface LoadData {
  readonly bins: TimeBins;
  /** Whether requests arrive regardless of the responses. */
  readonly isOpenLoop: boolean;
  readonly requests: BinnedRequests;
  readonly keys: readonly KeySuccess[];
  readonly stations: readonly StationData[];
}

/** A node with a capacity, with one value per bin. */
interface StationData {
  readonly node: number;
  readonly arrivalsPerSecond: readonly number[];
  /** The number of slots divided by the mean service time. */
  readonly capacityPerSecond: number;
  readonly waiting: readonly number[];
}

/** A closed-loop run with fewer requests is easier to follow as single messages. */
const MIN_CLOSED_LOOP_REQUESTS = 30;
const MIN_BINS = 60;
const MAX_BINS = 160;
/** Bins with fewer requests show mostly noise. */
const REQUESTS_PER_BIN = 60;

/** Returns undefined unless the run is under load. */
export function collectLoad(result: RunResult, probe: StationProbe): LoadData | undefined {
  const { scenario, history, world } = result;
  const isOpenLoop = scenario.workload?.arrivals !== undefined;
  const hasLimits = isTiers(scenario) || world.stations.size > 0;
  if (history.length === 0) return undefined;
  if (!isOpenLoop && (!hasLimits || history.length < MIN_CLOSED_LOOP_REQUESTS)) return undefined;
  const maxCount = Math.min(MAX_BINS, Math.max(MIN_BINS, history.length / REQUESTS_PER_BIN));
  const bins = chooseLoadBins(result, maxCount);
  return {
    bins,
    isOpenLoop,
    requests: binRequests(history, bins),
    keys: binKeySuccess(history, bins),
    stations: collectStations(result, probe, bins),
  };
}

function isTiers({ subject }: Scenario): boolean {
  return subject.name === 'tiers';
}

function collectStations(
  { world, scenario }: RunResult,
  probe: StationProbe,
  bins: TimeBins,
): StationData[] {
  const [arrivals, waiting] = [probe.arrivals.series(), probe.waiting.series()];
  return [...world.stations]
    .filter(([, { busyUs }]) => busyUs > 0)
    .map(([node, { busyUs, count }]) => {
      const { slots = 1 } = scenario.capacity![world.simulation.nameOf(node)]!;
      const [arrivalsPerSecond, peaks] = [arrivals, waiting].map((series) =>
        binSeries({ ...series, nodes: series.nodes.filter((one) => one.node === node) }, bins),
      );
      return {
        node,
        arrivalsPerSecond: arrivalsPerSecond!,
        capacityPerSecond: (slots * count.served * SECOND_US) / busyUs,
        waiting: peaks!,
      };
    })
    .filter(({ capacityPerSecond }) => Number.isFinite(capacityPerSecond));
}
