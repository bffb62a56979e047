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
  /** The clients that it kept from the system, while others could reach it. */
  readonly cutOff?: readonly number[];
}

interface ImpactInput {
  /** Sorted by invocation time. */
  readonly requests: readonly ClientRequest[];
  /** Returns the plural noun for the kind of a request, such as `writes`. */
  readonly getKind: (request: ClientRequest) => string;
  readonly getClient: (request: ClientRequest) => number;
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
  | {
      readonly status: 'not tried';
      /** Requests succeeded until this time, early in the other kind's outage, and none ended later. */
      readonly servedUntilUs?: number;
    }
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
  /** The effect on the system. See {@link withoutCutOffTime}. */
  readonly requests: readonly ClientRequest[];
  /** The whole requests of clients that were cut off. */
  readonly cutOff: readonly ClientRequest[];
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
  const byStart = faults.toSorted((a, b) => a.startUs - b.startUs);
  const cuts = findCuts(input, byStart);
  const telling = withoutCutOffTime(requests, cuts);
  const idle = listIdlePeriods(telling, input.maxPauseUs);
  const fromUs = Math.min(servedUs, firstFaultUs);
  const workload = requests.filter(({ sentUs }) => sentUs < input.workloadEndUs);
  const kinds = [...new Set(workload.map(input.getKind))]
    .sort(compareText)
    .map((operations): Kind => {
      const isOwn = (one: ClientRequest): boolean => input.getKind(one) === operations;
      const own = telling.filter(isOwn);
      // The requests of the start-up, and those that a fault delayed, are no measure of latency.
      const started = requests.filter((one) => isOwn(one) && one.sentUs >= servedUs);
      const usualWaitUs = findUsualLatencyUs(started, firstFaultUs);
      const promptUs = LATENCY_FACTOR * usualWaitUs;
      const waits = listWaits(own, { fromUs, endUs, idle, promptUs });
      const thresholdUs = findThresholdUs(waits, promptUs, firstFaultUs);
      const cutOff = requests.filter((one) => cuts.has(one) && isOwn(one));
      return { operations, requests: own, cutOff, waits, thresholdUs, usualWaitUs };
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
        const { operations, usualWaitUs } = kind;
        const own = nearby[index]!;
        const during = longest === undefined ? listSent(own, fault) : listEndedIn(kind, longest);
        const served = during.filter(isServed);
        // Clients that all wait for one kind of request do not try the other, so an early success says little.
        const lateUs = longest === undefined ? 0 : (longest.startUs + longest.endUs) / 2;
        const isCutOff = own.cutOff.some((one) => fault.cutOff?.includes(input.getClient(one)));
        if (served.some(({ sentUs }) => sentUs >= lateUs) || isCutOff) {
          // The other kind's outage may outlast the fault.
          const waitsUs = served.map(({ sentUs, endedUs }) => endedUs - sentUs);
          const longestWaitUs = waitsUs.reduce(
            (max, us) => Math.max(max, us),
            findLongestWaitUs(own, fault, endUs),
          );
          return { operations, status: 'available', longestWaitUs, usualWaitUs };
        }
        const servedUntilUs = served.reduce((max, one) => Math.max(max, one.endedUs), 0);
        const failed = during.find((one) => !isServed(one) && one.endedUs > servedUntilUs);
        const wait = longest && failed && kind.waits.find((one) => one.endUs >= failed.endedUs);
        if (wait !== undefined) return toOutage(wait, kind, fault);
        return { operations, status: 'not tried', ...(served.length > 0 && { servedUntilUs }) };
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

/** Returns the time at which each request first met a fault that cut off its client. */
function findCuts(
  { requests, getClient }: ImpactInput,
  byStart: readonly FaultPeriod[],
): Map<ClientRequest, number> {
  const cuts = new Map<ClientRequest, number>();
  const select = createOverlapSelector(requests, toPeriod);
  for (const fault of byStart.filter(({ cutOff = [] }) => cutOff.length > 0))
    for (const request of select(fault))
      if (fault.cutOff!.includes(getClient(request)) && !cuts.has(request))
        cuts.set(request, fault.startUs);
  return cuts;
}

/** The wait of a client that is cut off is no outage. Only its earlier part and its success count. */
function withoutCutOffTime(
  requests: readonly ClientRequest[],
  cuts: ReadonlyMap<ClientRequest, number>,
): readonly ClientRequest[] {
  if (cuts.size === 0) return requests;
  const parts = requests.flatMap((one): ClientRequest[] => {
    const cutUs = cuts.get(one);
    if (cutUs === undefined) return [one];
    return [
      ...(one.sentUs < cutUs ? [{ ...one, endedUs: cutUs, outcome: 'unanswered' as const }] : []),
      ...(isServed(one) ? [{ ...one, sentUs: one.endedUs }] : []),
    ];
  });
  return parts.sort((a, b) => a.sentUs - b.sentUs);
}

/** Lists the requests that were sent and ended in a period. */
function listEndedIn({ requests }: Kind, { startUs, endUs }: Period): ClientRequest[] {
  const first = countLeading(requests, ({ sentUs }) => sentUs < startUs);
  const end = countLeading(requests, ({ sentUs }) => sentUs < endUs);
  return requests.slice(first, end).filter(({ endedUs }) => endedUs < endUs);
}

/** Narrows a kind to what overlaps each fault, so that no fault scans the whole of a long run. */
function splitByFault(kind: Kind, byStart: readonly FaultPeriod[]): Map<FaultPeriod, Kind> {
  const selectWaits = createOverlapSelector(kind.waits, (wait) => wait);
  const selectRequests = createOverlapSelector(kind.requests, toPeriod);
  const selectCutOff = createOverlapSelector(kind.cutOff, toPeriod);
  return new Map(
    byStart.map((fault) => {
      const period = { startUs: fault.startUs, endUs: fault.endUs + kind.thresholdUs };
      const [requests, cutOff] = [selectRequests(period), selectCutOff(period)];
      return [fault, { ...kind, waits: selectWaits(period), requests, cutOff }];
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
  const latencies = [...kind.requests, ...kind.cutOff].map(({ sentUs, endedUs }) => ({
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
