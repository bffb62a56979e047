// Finds the periods in which no client was served. docs/reference/metrics.md defines the measure.

import type { Period } from './overlaps.ts';
import type { ClientRequest } from './request.ts';
import { percentile } from './store-metrics.ts';

/** A period in which clients asked, and no request of one kind succeeded. */
export interface Wait {
  readonly startUs: number;
  readonly endUs: number;
  /** Unless a success ended it, its length is only a lower bound. */
  readonly endedBy: 'success' | 'idle clients' | 'end of run';
}

interface WaitLimits {
  /** Earlier time is start-up. */
  readonly fromUs: number;
  readonly endUs: number;
  /** The periods in which no client had a request in progress, if they were unusually long. */
  readonly idle: readonly Period[];
  /** A request that succeeds within this time did not wait. */
  readonly promptUs: number;
}

const WAIT_FACTOR = 2;

export const isServed = ({ outcome }: ClientRequest): boolean => outcome === 'answered';

/** Returns the median latency, or 0 if no request succeeded. */
export function findUsualLatencyUs(
  requests: readonly ClientRequest[],
  firstFaultUs: number,
): number {
  const served = requests.filter(isServed);
  const faultFree = served.filter(({ endedUs }) => endedUs <= firstFaultUs);
  const latencies = (faultFree.length > 0 ? faultFree : served).map(
    ({ sentUs, endedUs }) => endedUs - sentUs,
  );
  return computePercentileOrZero(latencies, 50);
}

/** Returns the length above which a wait is an outage. */
export function findThresholdUs(
  waits: readonly Wait[],
  promptUs: number,
  firstFaultUs: number,
): number {
  const usual = waits
    .filter(({ endUs, endedBy }) => endedBy === 'success' && endUs <= firstFaultUs)
    .map(({ startUs, endUs }) => endUs - startUs);
  return Math.max(promptUs, WAIT_FACTOR * computePercentileOrZero(usual, 95));
}

function computePercentileOrZero(values: number[], percent: number): number {
  values.sort((a, b) => a - b);
  return values.length === 0 ? 0 : percentile(values, percent);
}

/** Lists the periods longer than `minUs` between requests, which are sorted by invocation time. */
export function listIdlePeriods(requests: readonly ClientRequest[], minUs: number): Period[] {
  const periods: Period[] = [];
  let busyUntilUs = requests[0]?.sentUs ?? 0;
  for (const { sentUs, endedUs } of requests) {
    if (sentUs - busyUntilUs > minUs) periods.push({ startUs: busyUntilUs, endUs: sentUs });
    busyUntilUs = Math.max(busyUntilUs, endedUs);
  }
  return periods;
}

/** Lists the waits of one kind of request, in order. The requests are sorted by invocation time. */
export function listWaits(requests: readonly ClientRequest[], limits: WaitLimits): Wait[] {
  const waits: Wait[] = [];
  const add = (fromUs: number, endUs: number, endedBy: Wait['endedBy']): void => {
    const startUs = Math.max(fromUs, limits.fromUs);
    if (endUs > startUs) waits.push({ startUs, endUs, endedBy });
  };
  const successes = requests.filter(isServed).sort((a, b) => a.endedUs - b.endedUs);
  let [next, busyUntilUs, servedUs] = [0, -Infinity, -Infinity];
  for (const success of [...successes, null]) {
    let startUs = busyUntilUs > servedUs ? servedUs : null;
    servedUs = success?.endedUs ?? Infinity;
    for (; next < requests.length && requests[next]!.sentUs <= servedUs; next += 1) {
      const request = requests[next]!;
      if (startUs !== null && isAfterBreak(request, busyUntilUs, limits)) {
        add(startUs, busyUntilUs, 'idle clients');
        startUs = null;
      }
      startUs ??= request.sentUs;
      busyUntilUs = Math.max(busyUntilUs, request.endedUs);
    }
    if (startUs === null) continue;
    if (success !== null) add(startUs, servedUs, 'success');
    else add(startUs, Math.min(busyUntilUs, limits.endUs), 'end of run');
  }
  return waits;
}

/** Whether the system may have worked since `busyUntilUs`, without a client there to notice. */
function isAfterBreak(
  request: ClientRequest,
  busyUntilUs: number,
  { idle, promptUs }: WaitLimits,
): boolean {
  const { sentUs, endedUs } = request;
  if (sentUs <= busyUntilUs) return false;
  if (isServed(request) && endedUs - sentUs <= promptUs && sentUs - busyUntilUs > promptUs)
    return true;
  return idle.some(({ startUs, endUs }) => startUs >= busyUntilUs && endUs <= sentUs);
}
