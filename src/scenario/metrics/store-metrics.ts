import type { Figure } from '../../protocols/index.ts';
import { listMeasuredReads, findRequestSide } from './by-operation.ts';
import { createOverlapSelector } from './overlaps.ts';
import {
  listClientRequests,
  findMaxOutageUs,
  NO_OUTCOMES,
  countOutcomes,
  findMaxLatencyUs,
  addCounts,
  toPeriod,
  type ClientRequest,
  type OutcomeCounts,
} from './request.ts';
import { STORE_METRICS, type StoreMetricName } from './store-metric-table.ts';
import type { StoreRun } from './store-run.ts';

type Values = Partial<Record<StoreMetricName, number>>;

/**
 * Computes the store metrics in the order of {@link STORE_METRICS}, and omits those without data.
 */
export function measureStore(run: StoreRun): Figure[] {
  const requests = listClientRequests(run.history, Infinity, run.crashError);
  const workloadRequests = requests.filter(({ sentUs: sentUs }) => sentUs < run.workloadEndUs);
  const values: Values = {
    ...availability(requests, workloadRequests, run),
    ...measureThroughput(workloadRequests, run),
    ...measureAvailabilityBySide(workloadRequests, run),
    ...measureStaleness(run),
    ...measureLatencies(workloadRequests, run.firstFaultUs),
  };
  return STORE_METRICS.flatMap(({ name, unit }) => {
    const value = values[name as StoreMetricName];
    return value === undefined ? [] : [{ name, unit, value }];
  });
}

function availability(
  all: readonly ClientRequest[],
  workloadRequests: readonly ClientRequest[],
  { endUs, firstDisturbanceUs }: StoreRun,
): Values {
  const served = countOutcomes(workloadRequests, endUs, findMaxLatencyUs(workloadRequests, endUs));
  if (served.sent === 0) return {};
  return {
    requests: served.sent,
    answered: served.answered,
    refused: served.refused,
    unanswered: served.unanswered,
    availability: computeSuccessPercent(served),
    'outage-max': findMaxOutageUs(all, endUs, firstDisturbanceUs),
  };
}

const SECOND_US = 1_000_000;

/** Responses after the workload do not count, or a long queue would exceed the capacity. */
function measureThroughput(
  workloadRequests: readonly ClientRequest[],
  { isUnderLoad, workloadStartUs, workloadEndUs }: StoreRun,
): Values {
  const periodUs = workloadEndUs - workloadStartUs;
  if (!isUnderLoad || periodUs <= 0) return {};
  const successes = workloadRequests.filter(
    ({ outcome, endedUs }) =>
      outcome === 'answered' && endedUs >= workloadStartUs && endedUs <= workloadEndUs,
  );
  const reads = successes.filter(({ isRead }) => isRead).length;
  const perSecond = (count: number): number => Math.round((count * SECOND_US) / periodUs);
  return {
    throughput: perSecond(successes.length),
    'read-throughput': perSecond(reads),
    'write-throughput': perSecond(successes.length - reads),
  };
}

const SIDES = ['larger', 'smaller'] as const;

function measureAvailabilityBySide(
  workloadRequests: readonly ClientRequest[],
  run: StoreRun,
): Values {
  const served = { larger: NO_OUTCOMES, smaller: NO_OUTCOMES };
  const outageUs: Partial<Record<(typeof SIDES)[number], number>> = {};
  const selectRequests = createOverlapSelector(workloadRequests, toPeriod);
  for (const span of run.partitions) {
    const { startUs, endUs } = span;
    const overlapping = selectRequests(span).filter(({ sentUs }) => sentUs < endUs);
    const isNew = ({ sentUs }: ClientRequest): boolean => sentUs >= startUs;
    const slowestUs = findMaxLatencyUs(overlapping.filter(isNew), endUs);
    for (const side of SIDES) {
      const requests = overlapping.filter((one) => findRequestSide(one, span, run) === side);
      if (requests.length === 0) continue;
      const counts = countOutcomes(requests.filter(isNew), endUs, slowestUs);
      served[side] = addCounts(served[side], counts);
      // A client that is still waiting sends nothing, so its earlier request must show the outage.
      const waits = requests.map((one) => (isNew(one) ? one : { ...one, sentUs: startUs }));
      outageUs[side] = Math.max(outageUs[side] ?? 0, findMaxOutageUs(waits, endUs));
    }
  }
  const values: Values = {};
  for (const side of SIDES) {
    const { sent, answered } = served[side];
    if (outageUs[side] !== undefined) values[`${side}-side-outage-max`] = outageUs[side];
    if (sent === 0) continue;
    values[`${side}-side-requests`] = sent;
    values[`${side}-side-answered`] = answered;
    values[`${side}-side-availability`] = computeSuccessPercent(served[side]);
  }
  return values;
}

/**
 * Returns the percentage rounded down to one decimal, so 100% means that every request succeeded.
 */
export function computeSuccessPercent({ sent: workloadRequests, answered }: OutcomeCounts): number {
  return Math.floor((1_000 * answered) / workloadRequests) / 10;
}

function measureStaleness({ history, workloadEndUs: workloadEndUs }: StoreRun): Values {
  const { invokeTimeUs } = history.columns;
  let [reads, stale, longestUs, versions] = [0, 0, 0, 0];
  for (const one of listMeasuredReads(history)) {
    if (invokeTimeUs[one.read]! >= workloadEndUs) continue;
    reads += 1;
    if (one.stale === null) continue;
    stale += 1;
    longestUs = Math.max(longestUs, one.stale.ageUs);
    versions = Math.max(versions, one.stale.versionsBehind);
  }
  if (reads === 0) return {};
  return {
    reads,
    'stale-reads': stale,
    // Rounded up, so 0% means that no read was stale.
    'stale-reads-share': Math.ceil((1_000 * stale) / reads) / 10,
    'staleness-max': longestUs,
    'versions-behind-max': versions,
  };
}

function measureLatencies(
  workloadRequests: readonly ClientRequest[],
  firstFaultUs: number,
): Values {
  const sorted = (isRead: boolean, untilUs: number): number[] =>
    workloadRequests
      .filter(
        (one) => one.isRead === isRead && one.outcome === 'answered' && one.endedUs <= untilUs,
      )
      .map(({ sentUs: sentUs, endedUs }) => endedUs - sentUs)
      .sort((a, b) => a - b);
  const values: Values = {};
  for (const [kind, isRead] of [
    ['read', true],
    ['write', false],
  ] as const) {
    const [all, faultFree] = [sorted(isRead, Infinity), sorted(isRead, firstFaultUs)];
    if (all.length > 0) {
      values[`${kind}-latency-median`] = percentile(all, 50);
      values[`${kind}-latency-p99`] = percentile(all, 99);
    }
    if (faultFree.length > 0) {
      values[`${kind}-latency-median-fault-free`] = percentile(faultFree, 50);
      values[`${kind}-latency-p99-fault-free`] = percentile(faultFree, 99);
    }
  }
  return values;
}

/** Returns the nearest-rank percentile of a sorted list. */
export function percentile(sorted: readonly number[], percent: number): number {
  return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)]!;
}
