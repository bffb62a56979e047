import { FAIL, OK, type History } from '../../history/index.ts';
import { SERIES, type FigureSeries } from '../../protocols/index.ts';
import { binSeries, type TimeBins } from '../text/series-peaks.ts';

export const SECOND_US = 1_000_000;
/** In shorter bins, a rate per second would exaggerate a few requests, so charts show counts. */
const MIN_RATE_STEP_US = 20_000;
const MAX_KEYS = 5;
/** The success rate of a key with fewer requests is too noisy to chart. */
const MIN_KEY_REQUESTS = 30;

/** The number of requests in each bin. A request is offered when it starts, and the rest at its end. */
export interface BinnedRequests {
  readonly offered: readonly number[];
  readonly succeeded: readonly number[];
  readonly rejected: readonly number[];
  /** Requests whose outcome is unknown, usually because they timed out. */
  readonly unknown: readonly number[];
  /** The latency of the successful requests, or null if the bin has none. */
  readonly medianUs: readonly (number | null)[];
  readonly p99Us: readonly (number | null)[];
}

export function binRequests(history: History, bins: TimeBins): BinnedRequests {
  const zeros = (): number[] => createZeros(bins);
  const counts = { offered: zeros(), succeeded: zeros(), rejected: zeros(), unknown: zeros() };
  const latenciesUs = zeros().map((): number[] => []);
  const { status, invokeTimeUs, completeTimeUs } = history.columns;
  for (let index = 0; index < history.length; index += 1) {
    const [startUs, endUs] = [invokeTimeUs[index]!, completeTimeUs[index]!];
    const start = findBin(bins, startUs);
    if (start !== null) counts.offered[start]! += 1;
    const end = findBin(bins, endUs);
    if (end === null) continue;
    if (status[index] === OK) {
      counts.succeeded[end]! += 1;
      latenciesUs[end]!.push(endUs - startUs);
    } else counts[status[index] === FAIL ? 'rejected' : 'unknown'][end]! += 1;
  }
  for (const list of latenciesUs) list.sort((a, b) => a - b);
  const quantile = (fraction: number): (number | null)[] =>
    latenciesUs.map((list) => list[Math.ceil(fraction * list.length) - 1] ?? null);
  return { ...counts, medianUs: quantile(0.5), p99Us: quantile(0.99) };
}

/** The success rate of the requests for one key, by their start. */
export interface KeySuccess {
  readonly key: string;
  readonly percents: readonly (number | null)[];
  readonly totalPercent: number;
}

/** Returns nothing for a workload with more keys than a chart can tell apart. */
export function binKeySuccess(history: History, bins: TimeBins): KeySuccess[] {
  const byKey = new Map<string, { ended: number[]; succeeded: number[] }>();
  for (const { index, key, invokeTimeUs, completeTimeUs } of history.operations()) {
    const bin = findBin(bins, invokeTimeUs);
    if (typeof key !== 'string' || bin === null || Number.isNaN(completeTimeUs)) continue;
    if (!byKey.has(key)) byKey.set(key, { ended: createZeros(bins), succeeded: createZeros(bins) });
    if (byKey.size > MAX_KEYS) return [];
    const counts = byKey.get(key)!;
    counts.ended[bin]! += 1;
    if (history.columns.status[index] === OK) counts.succeeded[bin]! += 1;
  }
  const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b);
  return [...byKey]
    .filter(([, { ended }]) => sum(ended) >= MIN_KEY_REQUESTS)
    .map(([key, { ended, succeeded }]) => ({
      key,
      percents: ended.map((count, bin) => (count === 0 ? null : (100 * succeeded[bin]!) / count)),
      totalPercent: (100 * sum(succeeded)) / sum(ended),
    }));
}

function createZeros({ count }: TimeBins): number[] {
  return new Array<number>(count).fill(0);
}

function findBin({ fromUs, stepUs, count }: TimeBins, timeUs: number): number | null {
  const bin = Math.floor((timeUs - fromUs) / stepUs);
  return bin >= 0 && bin < count ? bin : null;
}

/** Returns the period to which charts relate a number of events: a second, or one short bin. */
export function getRatePeriodUs({ stepUs }: TimeBins): number {
  return stepUs < MIN_RATE_STEP_US ? stepUs : SECOND_US;
}

export function isCacheSeries({ name }: FigureSeries): boolean {
  return name === SERIES.cacheHits || name === SERIES.cacheMisses;
}

/** Returns the percentage of cache lookups that hit in each bin, or null for a bin without any. */
export function binHitRate(series: readonly FigureSeries[], bins: TimeBins): (number | null)[] {
  const [hits, misses] = [SERIES.cacheHits, SERIES.cacheMisses].map((name) =>
    binSeries(series.find((one) => one.name === name) ?? { nodes: [] }, bins),
  );
  return hits!.map((hit, bin) => {
    const lookups = hit + misses![bin]!;
    return lookups === 0 ? null : (100 * hit) / lookups;
  });
}
