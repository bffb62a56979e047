import { OK, STATUS_NAMES, type History } from '../../history/index.ts';
import type { Period } from './overlaps.ts';

/** The outcome of a request. A compare-and-set that found another value counts as `answered`. */
export type RequestOutcome = 'answered' | 'refused' | 'unanswered';

/** One request, as its client saw it. */
export interface ClientRequest {
  /** The index of the operation in the history. */
  readonly index: number;
  /** The process that invoked it in the history. */
  readonly process: number | string;
  readonly isRead: boolean;
  readonly sentUs: number;
  /**
   * The time of the response or timeout. Infinity if the request was still pending at the end of
   * the run.
   */
  readonly endedUs: number;
  readonly outcome: RequestOutcome;
}

export function toPeriod({ sentUs, endedUs }: ClientRequest): Period {
  return { startUs: sentUs, endUs: endedUs };
}

const READS = ['read', 'get', 'r'];

export function isRead({ columns }: History, index: number): boolean {
  return READS.includes(columns.functions[columns.f[index]!]!);
}

/**
 * Returns the requests sent before `untilUs`, in order. It omits those that ended because their
 * client crashed, since no client waited for the response.
 * @param crashError The error that the history records for such a request.
 */
export function listClientRequests(
  history: History,
  untilUs: number,
  crashError: string,
): ClientRequest[] {
  const { columns, length } = history;
  const requests: ClientRequest[] = [];
  for (let index = 0; index < length; index += 1) {
    const sentUs = columns.invokeTimeUs[index]!;
    const error = columns.errors[columns.error[index]!];
    if (sentUs >= untilUs || error === crashError) continue;
    const status = columns.status[index]!;
    const endedUs = columns.completeTimeUs[index]!;
    requests.push({
      index,
      process: columns.processes[columns.process[index]!]!,
      isRead: isRead(history, index),
      sentUs,
      endedUs: Number.isNaN(endedUs) ? Infinity : endedUs,
      outcome:
        status === OK || error === 'compare'
          ? 'answered'
          : STATUS_NAMES[status] === 'fail'
            ? 'refused'
            : 'unanswered',
    });
  }
  return requests;
}

/** Request counts by outcome. The three outcomes add up to `sent`. */
export interface OutcomeCounts {
  readonly sent: number;
  readonly answered: number;
  readonly refused: number;
  readonly unanswered: number;
}

/** Returns the highest latency among the responses that arrived by `endUs`. */
export function findMaxLatencyUs(requests: readonly ClientRequest[], endUs: number): number {
  return requests.reduce(
    (slowest, { outcome: outcome, sentUs, endedUs }) =>
      outcome === 'answered' && endedUs <= endUs ? Math.max(slowest, endedUs - sentUs) : slowest,
    0,
  );
}

/**
 * Counts the outcomes as of `endUs`. A pending request is omitted unless it has already waited
 * longer than the slowest response (`slowestUs`).
 */
export function countOutcomes(
  requests: readonly ClientRequest[],
  endUs: number,
  slowestUs: number,
): OutcomeCounts {
  const counts = { answered: 0, refused: 0, unanswered: 0 };
  for (const { outcome: outcome, sentUs, endedUs } of requests)
    if (endedUs <= endUs) counts[outcome] += 1;
    else if (endUs - sentUs > slowestUs) counts.unanswered += 1;
  const { answered, refused, unanswered } = counts;
  return { sent: answered + refused + unanswered, ...counts };
}

export const NO_OUTCOMES: OutcomeCounts = { sent: 0, answered: 0, refused: 0, unanswered: 0 };

export function addCounts(a: OutcomeCounts, b: OutcomeCounts): OutcomeCounts {
  return {
    sent: a.sent + b.sent,
    answered: a.answered + b.answered,
    refused: a.refused + b.refused,
    unanswered: a.unanswered + b.unanswered,
  };
}

/**
 * Returns the longest time from a request to the next response to any client, or to the end of the
 * last failed request. Returns 0 if there were no requests. Time after `endUs` does not count.
 * @param firstFaultUs A wait for the first response that ends by this time is start-up.
 */
export function findMaxOutageUs(
  requests: readonly ClientRequest[],
  endUs: number,
  firstFaultUs = -Infinity,
): number {
  const responseTimes = requests.flatMap(({ outcome: outcome, endedUs }) =>
    outcome === 'answered' && endedUs <= endUs ? [endedUs] : [],
  );
  responseTimes.sort((a, b) => a - b);
  let longestUs = 0;
  // The requests are sorted by invocation time.
  let next = 0;
  let waitsUntilUs = -Infinity;
  const hasStartup = responseTimes.length > 0 && responseTimes[0]! <= firstFaultUs;
  for (let position = hasStartup ? 0 : -1; position < responseTimes.length; position += 1) {
    const responseUs = responseTimes[position] ?? -Infinity;
    for (; next < requests.length && requests[next]!.sentUs <= responseUs; next += 1)
      waitsUntilUs = Math.max(waitsUntilUs, requests[next]!.endedUs);
    const startUs = waitsUntilUs > responseUs ? responseUs : requests[next]?.sentUs;
    if (startUs === undefined) continue;
    const untilUs =
      responseTimes[position + 1] ?? Math.min(endUs, findLastEndUs(requests, next, waitsUntilUs));
    longestUs = Math.max(longestUs, untilUs - startUs);
  }
  return longestUs;
}

/** Returns the latest end time among the requests from index `next` on, and at least `beforeUs`. */
function findLastEndUs(requests: readonly ClientRequest[], next: number, beforeUs: number): number {
  return requests.slice(next).reduce((last, { endedUs }) => Math.max(last, endedUs), beforeUs);
}
