// Relates the outages of a run to the faults that were active during them.

import { compareText, countLeading } from '../../util/index.ts';
import {
  findThresholdUs,
  findUsualLatencyUs,
  isServed,
  listIdlePeriods,
  listWaits,
  type Wait,
} from './outages.ts';
import { createOverlapSelector, type Period } from './overlaps.ts';
import { toPeriod, type ClientRequest } from './request.ts';

/** The time in which a fault that had an effect was active. */
export interface FaultPeriod {
  readonly id: string;
  readonly startUs: number;
  readonly endUs: number;
  /** Set for a kind that is harmless alone, such as clock drift. */
  readonly isHarmless?: boolean;
}

interface ImpactInput {
  /** Sorted by invocation time. */
  readonly requests: readonly ClientRequest[];
  /** Returns the plural noun for the kind of a request, such as `writes`. */
  readonly getKind: (request: ClientRequest) => string;
  readonly faults: readonly FaultPeriod[];
  readonly workloadEndUs: number;
  readonly endUs: number;
  /** Clients that have no request in progress for longer than this are idle. */
  readonly maxPauseUs: number;
}

interface Outage {
  readonly startUs: number;
  readonly durationUs: number;
  readonly endedBy: Wait['endedBy'];
  /** The other faults that were active, any of which may share in the outage. */
  readonly overlaps: readonly string[];
  /** No request had succeeded before it, so it includes some of the start-up. */
  readonly includesStartup: boolean;
}

interface Waits {
  /** The longest time for which one request, or all of its kind, waited during the fault. */
  readonly longestWaitUs: number;
  /** The median latency before the first fault. */
  readonly usualWaitUs: number;
}

/** The result for one kind of request. `not tried` means that no request could tell. */
export type Availability = { readonly operations: string } & (
  | { readonly status: 'not tried' }
  | ({ readonly status: 'available' } & Waits)
  | ({ readonly status: 'unavailable' } & Outage)
);

export interface ClientImpact {
  /** The time from the first request to the first success. Null if no request succeeded. */
  readonly startupUs: number | null;
  /** Whether that took much longer than a request, and no fault had a part in it. */
  readonly isStartupSlow: boolean;
  readonly faults: readonly { readonly id: string; readonly clients: readonly Availability[] }[];
  /** The longest outage of each kind during which no fault was active. */
  readonly withoutFault: readonly Availability[];
}

interface Kind {
  readonly operations: string;
  readonly requests: readonly ClientRequest[];
  readonly waits: readonly Wait[];
  readonly thresholdUs: number;
  readonly usualWaitUs: number;
}

/** Without a fault, a wait must exceed the threshold by this factor, or chance could explain it. */
const FAULT_FREE_FACTOR = 4;
/** A request that takes no more than this many times the usual latency did not wait. */
const LATENCY_FACTOR = 3;

export function measureImpact(input: ImpactInput): ClientImpact {
  const { requests, faults, endUs } = input;
  const firstFaultUs = Math.min(...faults.map(({ startUs }) => startUs));
  const servedUs = requests.reduce(
    (first, one) => (isServed(one) ? Math.min(first, one.endedUs) : first),
    Infinity,
  );
  const idle = listIdlePeriods(requests, input.maxPauseUs);
  const fromUs = Math.min(servedUs, firstFaultUs);
  const workload = requests.filter(({ sentUs }) => sentUs < input.workloadEndUs);
  const kinds = [...new Set(workload.map(input.getKind))]
    .sort(compareText)
    .map((operations): Kind => {
      const own = requests.filter((one) => input.getKind(one) === operations);
      // The requests of the start-up, and those that a fault delayed, are no measure of latency.
      const started = own.filter(({ sentUs }) => sentUs >= servedUs);
      const usualWaitUs = findUsualLatencyUs(started, firstFaultUs);
      const promptUs = LATENCY_FACTOR * usualWaitUs;
      const waits = listWaits(own, { fromUs, endUs, idle, promptUs });
      const thresholdUs = findThresholdUs(waits, promptUs, firstFaultUs);
      return { operations, requests: own, waits, thresholdUs, usualWaitUs };
    });
  const toOutage = (wait: Wait, kind: Kind, fault?: FaultPeriod): Availability => ({
    operations: kind.operations,
    status: 'unavailable',
    startUs: wait.startUs,
    durationUs: getLengthUs(wait),
    endedBy: wait.endedBy,
    overlaps: faults
      .filter((one) => one !== fault && isDuring(wait, one, kind))
      .map(({ id }) => id),
    includesStartup: wait.startUs < servedUs,
  });
  const startupUs = servedUs === Infinity ? null : servedUs - requests[0]!.sentUs;
  const usualUs = Math.max(0, ...kinds.map(({ thresholdUs }) => thresholdUs));
  const byStart = faults.toSorted((a, b) => a.startUs - b.startUs);
  const parts = kinds.map((kind) => splitByFault(kind, byStart));
  return {
    startupUs,
    isStartupSlow: servedUs <= firstFaultUs && usualUs > 0 && (startupUs ?? 0) > usualUs,
    faults: faults.map((fault) => {
      const nearby = parts.map((byFault) => byFault.get(fault)!);
      const outages = nearby.map((kind) => findOutage(kind, fault, byStart));
      const longest = findLongest(outages.filter((one) => one !== undefined));
      const clients = kinds.map((kind, index): Availability => {
        const outage = outages[index];
        if (outage !== undefined) return toOutage(outage, kind, fault);
        // Clients that all wait for one kind of request do not try the other, so an early success says little.
        const wasServed =
          longest === undefined
            ? listSent(nearby[index]!, fault).some(isServed)
            : isServedInSecondHalf(kind, longest);
        const { operations, usualWaitUs } = kind;
        if (!wasServed) return { operations, status: 'not tried' };
        const longestWaitUs = findLongestWaitUs(nearby[index]!, fault, endUs);
        return { operations, status: 'available', longestWaitUs, usualWaitUs };
      });
      return { id: fault.id, clients };
    }),
    withoutFault: kinds.flatMap((kind) => {
      const longest = findLongest(
        kind.waits.filter(
          (wait) =>
            kind.thresholdUs > 0 &&
            getLengthUs(wait) > FAULT_FREE_FACTOR * kind.thresholdUs &&
            wait.startUs < input.workloadEndUs &&
            !faults.some((fault) => isDuring(wait, fault, kind)),
        ),
      );
      return longest === undefined ? [] : toOutage(longest, kind);
    }),
  };
}

function isServedInSecondHalf({ requests }: Kind, { startUs, endUs }: Period): boolean {
  const first = countLeading(requests, ({ sentUs }) => sentUs < (startUs + endUs) / 2);
  const end = countLeading(requests, ({ sentUs }) => sentUs < endUs);
  return requests.slice(first, end).some((one) => isServed(one) && one.endedUs < endUs);
}

/** Narrows a kind to what overlaps each fault, so that no fault scans the whole of a long run. */
function splitByFault(kind: Kind, byStart: readonly FaultPeriod[]): Map<FaultPeriod, Kind> {
  const selectWaits = createOverlapSelector(kind.waits, (wait) => wait);
  const selectRequests = createOverlapSelector(kind.requests, toPeriod);
  return new Map(
    byStart.map((fault) => {
      const period = { startUs: fault.startUs, endUs: fault.endUs + kind.thresholdUs };
      return [fault, { ...kind, waits: selectWaits(period), requests: selectRequests(period) }];
    }),
  );
}

/** Returns the longest outage during a fault, without any part that preceded the fault. */
function findOutage(
  kind: Kind,
  fault: FaultPeriod,
  byStart: readonly FaultPeriod[],
): Wait | undefined {
  const lastUs = fault.endUs + 2 * kind.thresholdUs;
  const countUntil = (atUs: number): number =>
    countLeading(byStart, ({ startUs }) => startUs <= atUs);
  const later = byStart
    .slice(countUntil(fault.startUs), countUntil(lastUs))
    .filter(({ isHarmless }) => isHarmless !== true);
  // The clients were served under this fault, until a later one came. The outage is listed for that.
  const followsLater = (wait: Wait): boolean =>
    wait.startUs > fault.startUs + kind.thresholdUs &&
    later.some(
      (one) => one.startUs <= wait.startUs + kind.thresholdUs && isDuring(wait, one, kind),
    );
  const longest = findLongest(
    kind.waits
      .filter((wait) => isDuring(wait, fault, kind) && !followsLater(wait))
      .map((wait) => ({ ...wait, startUs: Math.max(wait.startUs, fault.startUs) })),
  );
  if (longest === undefined || getLengthUs(longest) > kind.thresholdUs) return longest;
  // A system that refuses every request at once is unavailable too.
  const sent = listSent(kind, { ...fault, endUs: fault.endUs - kind.thresholdUs });
  const isRefused =
    sent.some(({ endedUs }) => endedUs < Infinity) && !listSent(kind, fault).some(isServed);
  return isRefused ? longest : undefined;
}

/** One client may wait for long while the others are served, which is not an outage. */
function findLongestWaitUs(kind: Kind, fault: FaultPeriod, runEndUs: number): number {
  const latencies = kind.requests.map(({ sentUs, endedUs }) => ({
    startUs: sentUs,
    endUs: Math.min(endedUs, runEndUs),
  }));
  return [...kind.waits, ...latencies]
    .filter((wait) => isDuring(wait, fault, kind))
    .reduce((longestUs, wait) => Math.max(longestUs, getLengthUs(wait)), 0);
}

/** Clients may notice a fault only with their next request, even if it has ended by then. */
function isDuring({ startUs, endUs }: Period, fault: FaultPeriod, { thresholdUs }: Kind): boolean {
  return endUs > fault.startUs && startUs <= fault.endUs + thresholdUs;
}

function listSent({ requests, thresholdUs }: Kind, fault: FaultPeriod): ClientRequest[] {
  return requests.filter(
    ({ sentUs }) => sentUs >= fault.startUs && sentUs <= fault.endUs + thresholdUs,
  );
}

function findLongest(waits: readonly Wait[]): Wait | undefined {
  return waits.reduce<Wait | undefined>(
    (longest, wait) => (longest && getLengthUs(longest) >= getLengthUs(wait) ? longest : wait),
    undefined,
  );
}

const getLengthUs = ({ startUs, endUs }: Period): number => endUs - startUs;
