import type { Figure } from '../../protocols/kit/protocol.ts';
import { firstAtLeast } from '../../util/lists.ts';
import { readsOf, sideOfRequest } from './by-operation.ts';
import {
  clientRequests,
  longestOutageUs,
  NOBODY_SERVED,
  servedBy,
  slowestAnswerUs,
  sumOf,
  type ClientRequest,
  type Served,
} from './request.ts';
import { STORE_FIGURES, type StoreFigureName } from './store-figure-table.ts';
import type { StoreRun } from './store-run.ts';

type Values = Partial<Record<StoreFigureName, number>>;

/**
 * Computes the store metrics in the order of {@link STORE_FIGURES}, and omits those without data.
 */
export function storeFigures(run: StoreRun): Figure[] {
  const requests = clientRequests(run.history, Infinity, run.clientDied);
  const asked = requests.filter(({ askedUs }) => askedUs < run.askedUntilUs);
  const values: Values = {
    ...availability(requests, asked, run),
    ...availabilityBySide(asked, run),
    ...staleness(run),
    ...latencies(asked, run.calmUntilUs),
  };
  return STORE_FIGURES.flatMap(({ name, unit }) => {
    const value = values[name as StoreFigureName];
    return value === undefined ? [] : [{ name, unit, value }];
  });
}

function availability(
  all: readonly ClientRequest[],
  asked: readonly ClientRequest[],
  { endUs }: StoreRun,
): Values {
  const served = servedBy(asked, endUs, slowestAnswerUs(asked, endUs));
  if (served.asked === 0) return {};
  return {
    requests: served.asked,
    answered: served.answered,
    refused: served.refused,
    unanswered: served.unanswered,
    availability: answeredShare(served),
    'outage-max': longestOutageUs(all, endUs),
  };
}

const SIDES = ['larger', 'smaller'] as const;

function availabilityBySide(asked: readonly ClientRequest[], run: StoreRun): Values {
  const served = { larger: NOBODY_SERVED, smaller: NOBODY_SERVED };
  const outageUs = { larger: 0, smaller: 0 };
  // The requests are sorted by invocation time.
  const moments = asked.map(({ askedUs }) => askedUs);
  for (const span of run.divided) {
    const { startUs, endUs } = span;
    const meanwhile = asked.slice(firstAtLeast(moments, startUs), firstAtLeast(moments, endUs));
    const slowestUs = slowestAnswerUs(meanwhile, endUs);
    for (const side of SIDES) {
      const requests = meanwhile.filter((request) => sideOfRequest(request, span, run) === side);
      served[side] = sumOf(served[side], servedBy(requests, endUs, slowestUs));
      outageUs[side] = Math.max(outageUs[side], longestOutageUs(requests, endUs));
    }
  }
  const values: Values = {};
  for (const side of SIDES) {
    if (served[side].asked === 0) continue;
    values[`${side}-side-requests`] = served[side].asked;
    values[`${side}-side-answered`] = served[side].answered;
    values[`${side}-side-availability`] = answeredShare(served[side]);
    values[`${side}-side-outage-max`] = outageUs[side];
  }
  return values;
}

/**
 * Returns the percentage rounded down to one decimal, so 100% means that every request succeeded.
 */
function answeredShare({ asked, answered }: Served): number {
  return Math.floor((1_000 * answered) / asked) / 10;
}

function staleness({ history, askedUntilUs }: StoreRun): Values {
  const { invokeTimeUs } = history.columns;
  let [reads, stale, longestUs, versions] = [0, 0, 0, 0];
  for (const one of readsOf(history)) {
    if (invokeTimeUs[one.read]! >= askedUntilUs) continue;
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

function latencies(asked: readonly ClientRequest[], calmUntilUs: number): Values {
  const sorted = (isRead: boolean, untilUs: number): number[] =>
    asked
      .filter((one) => one.isRead === isRead && one.ending === 'answered' && one.endedUs <= untilUs)
      .map(({ askedUs, endedUs }) => endedUs - askedUs)
      .sort((a, b) => a - b);
  const values: Values = {};
  for (const [kind, isRead] of [
    ['read', true],
    ['write', false],
  ] as const) {
    const [all, calm] = [sorted(isRead, Infinity), sorted(isRead, calmUntilUs)];
    if (all.length > 0) {
      values[`${kind}-latency-median`] = percentile(all, 50);
      values[`${kind}-latency-p99`] = percentile(all, 99);
    }
    if (calm.length > 0) {
      values[`${kind}-latency-median-calm`] = percentile(calm, 50);
      values[`${kind}-latency-p99-calm`] = percentile(calm, 99);
    }
  }
  return values;
}

/** Returns the nearest-rank percentile of a sorted list. */
export function percentile(sorted: readonly number[], percent: number): number {
  return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)]!;
}
