import { OK, STATUS_NAMES, type History } from '../../history/history.ts';

/** The outcome of a request. A compare-and-set that found another value counts as `answered`. */
export type Ending = 'answered' | 'refused' | 'unanswered';

/** One request, as its client saw it. */
export interface ClientRequest {
  /** The index of the operation in the history. */
  readonly index: number;
  /** The process that invoked it in the history. */
  readonly process: number | string;
  readonly isRead: boolean;
  readonly askedUs: number;
  /**
   * The time of the response or timeout. Infinity if the request was still pending at the end of
   * the run.
   */
  readonly endedUs: number;
  readonly ending: Ending;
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
export function clientRequests(history: History, untilUs: number, died: string): ClientRequest[] {
  const { columns, length } = history;
  const requests: ClientRequest[] = [];
  for (let index = 0; index < length; index += 1) {
    const askedUs = columns.invokeTimeUs[index]!;
    const error = columns.errors[columns.error[index]!];
    if (askedUs >= untilUs || error === died) continue;
    const status = columns.status[index]!;
    const endedUs = columns.completeTimeUs[index]!;
    requests.push({
      index,
      process: columns.processes[columns.process[index]!]!,
      isRead: isRead(history, index),
      askedUs,
      endedUs: Number.isNaN(endedUs) ? Infinity : endedUs,
      ending:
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
export interface Served {
  readonly asked: number;
  readonly answered: number;
  readonly refused: number;
  readonly unanswered: number;
}

/** Returns the highest latency among the responses that arrived by `endUs`. */
export function slowestAnswerUs(requests: readonly ClientRequest[], endUs: number): number {
  return requests.reduce(
    (slowest, { ending, askedUs, endedUs }) =>
      ending === 'answered' && endedUs <= endUs ? Math.max(slowest, endedUs - askedUs) : slowest,
    0,
  );
}

/**
 * Counts the outcomes as of `endUs`. A pending request is omitted unless it has already waited
 * longer than the slowest response (`slowestUs`).
 */
export function servedBy(
  requests: readonly ClientRequest[],
  endUs: number,
  slowestUs: number,
): Served {
  const counts = { answered: 0, refused: 0, unanswered: 0 };
  for (const { ending, askedUs, endedUs } of requests)
    if (endedUs <= endUs) counts[ending] += 1;
    else if (endUs - askedUs > slowestUs) counts.unanswered += 1;
  const { answered, refused, unanswered } = counts;
  return { asked: answered + refused + unanswered, ...counts };
}

export const NOBODY_SERVED: Served = { asked: 0, answered: 0, refused: 0, unanswered: 0 };

export function sumOf(a: Served, b: Served): Served {
  return {
    asked: a.asked + b.asked,
    answered: a.answered + b.answered,
    refused: a.refused + b.refused,
    unanswered: a.unanswered + b.unanswered,
  };
}

/**
 * Returns the longest time from a request to the next response to any client, or to the end of the
 * last failed request. Returns 0 if there were no requests. Time after `endUs` does not count.
 */
export function longestOutageUs(requests: readonly ClientRequest[], endUs: number): number {
  const answers = requests.flatMap(({ ending, endedUs }) =>
    ending === 'answered' && endedUs <= endUs ? [endedUs] : [],
  );
  answers.sort((a, b) => a - b);
  let longestUs = 0;
  // The requests are sorted by invocation time.
  let next = 0;
  let waitsUntilUs = -Infinity;
  for (let at = -1; at < answers.length; at += 1) {
    const answeredUs = answers[at] ?? -Infinity;
    for (; next < requests.length && requests[next]!.askedUs <= answeredUs; next += 1)
      waitsUntilUs = Math.max(waitsUntilUs, requests[next]!.endedUs);
    const startUs = waitsUntilUs > answeredUs ? answeredUs : requests[next]?.askedUs;
    if (startUs === undefined) continue;
    const untilUs = answers[at + 1] ?? Math.min(endUs, lastEndUs(requests, next, waitsUntilUs));
    longestUs = Math.max(longestUs, untilUs - startUs);
  }
  return longestUs;
}

/** Returns the latest end time among the requests from index `next` on, and at least `beforeUs`. */
function lastEndUs(requests: readonly ClientRequest[], next: number, beforeUs: number): number {
  return requests.slice(next).reduce((last, { endedUs }) => Math.max(last, endedUs), beforeUs);
}
