import { OK, STATUS_NAMES, type History } from '../../history/history.ts';

/** What a client that asks something can learn: a compare-and-set that found another value was answered, too. */
export type Ending = 'answered' | 'refused' | 'unanswered';

/** One request of a client, as the client saw it. */
export interface ClientRequest {
  /** Of the operation in the history. */
  readonly index: number;
  /** Whose: the process in the history. */
  readonly process: number | string;
  readonly isRead: boolean;
  readonly askedUs: number;
  /** When the client knew, or gave up; Infinity: it was still waiting when the run ended. */
  readonly endedUs: number;
  readonly ending: Ending;
}

const READS = ['read', 'get', 'r'];

/** Whether an operation only looks. */
export function isRead({ columns }: History, index: number): boolean {
  return READS.includes(columns.functions[columns.f[index]!]!);
}

/**
 * What clients asked for up to `untilUs`, in order. Requests that ended with the death of their own client are left out
 * (`died` is the reason that stands in the history): nobody waited for an answer any more.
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

/** How requests ended; the three add up to `asked`. */
export interface Served {
  readonly asked: number;
  readonly answered: number;
  readonly refused: number;
  readonly unanswered: number;
}

/** The longest that any of these waited for an answer that came by `endUs`. */
export function slowestAnswerUs(requests: readonly ClientRequest[], endUs: number): number {
  return requests.reduce(
    (slowest, { ending, askedUs, endedUs }) =>
      ending === 'answered' && endedUs <= endUs ? Math.max(slowest, endedUs - askedUs) : slowest,
    0,
  );
}

/**
 * How the requests ended by `endUs`. One that still waited then, and no longer than others had waited for their answers
 * (`slowestUs`), shows nothing, and is left out.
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
 * The longest time from a request to the next answer that anybody got, or to the end of the last request in vain; 0 when
 * nobody asked. What came after `endUs` does not count.
 */
export function longestOutageUs(requests: readonly ClientRequest[], endUs: number): number {
  const answers = requests.flatMap(({ ending, endedUs }) =>
    ending === 'answered' && endedUs <= endUs ? [endedUs] : [],
  );
  answers.sort((a, b) => a - b);
  let longestUs = 0;
  // Requests stand in the order in which they were asked.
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

/** When the last request ended, of those from `next` on and one that ended at `beforeUs`. */
function lastEndUs(requests: readonly ClientRequest[], next: number, beforeUs: number): number {
  return requests.slice(next).reduce((last, { endedUs }) => Math.max(last, endedUs), beforeUs);
}
