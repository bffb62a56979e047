// Decides what the response to a replayed request says about recovery.

import type { Call } from '../../../sim/index.ts';
import { groupBy } from '../../../util/index.ts';
import { stripQuery } from '../../checks/request-kinds.ts';
import { expectsFailureOf } from '../checks/expected-failures.ts';
import { listRestartedServices } from '../activity/service-activity.ts';
import type { CheckPhase } from './check-phase.ts';
import type { ProbeResult } from './probe.ts';
import type { RequestKind } from './request-kinds.ts';
import { getStatus } from './service-state.ts';

/** `failed` is a server error or no response. `rejected` is any other response but success. */
export type ReplayVerdict = 'passed' | 'rejected' | 'failed';

/** A service that trips over the copy of a request has reached its data, so it works. */
const DUPLICATE = /duplicate|unique|constraint|already exists|E11000/i;
/** GraphQL, JSON-RPC and catch-all handlers report server errors with a status below 500. */
const SERVER_ERROR =
  /\bE(?:CONN\w+|PIPE|TIMEDOUT)\b|connection (?:is |was )?(?:closed|lost|terminated|refused|error)|not connected|client is (?:closed|offline)|internal[ _](?:server[ _])?error|unexpected error/i;
const NO_SESSION = /unauth|not auth|forbidden|token|session|log(?:ged)? ?in/i;
const NOT_FOUND = [404, 410];
const REDIRECTS = [301, 302, 303, 307, 308];

/** @param original The request of the run that was replayed. */
export function classifyReplay(
  phase: CheckPhase,
  { isSafe, calls: sameKind }: RequestKind,
  original: Call,
  result: ProbeResult,
): ReplayVerdict {
  const { status, rejection, detail, calls } = result;
  if (status === null) return 'failed';
  if (isNewRedirect(original, status) || isRateLimited(result) || isUnauthorized(result))
    return 'rejected';
  if (status < 400 && rejection === null) return 'passed';
  const errors = calls.flatMap(({ response }) =>
    response?.isError === true ? [response.text] : [],
  );
  if (!isSafe && [detail, ...errors].some((text) => DUPLICATE.test(text))) return 'passed';
  if (status >= 500 || SERVER_ERROR.test(detail)) return 'failed';
  if (NOT_FOUND.includes(status) && wasDeleted(phase, original)) return 'passed';
  if (isSafe) return 'rejected';
  const isUsual = (call: Call): boolean =>
    call.response?.isError === true &&
    getStatus(call) === status &&
    call.answered!.atUs < phase.disturbedUs;
  return status === 409 || sameKind.some(isUsual) ? 'passed' : 'rejected';
}

/** A request that was served and is now sent elsewhere has not recovered, whatever the page is called. */
function isNewRedirect(original: Call, status: number): boolean {
  return REDIRECTS.includes(status) && getStatus(original) < 300;
}

export function isRateLimited({ status }: ProbeResult): boolean {
  return status === 429;
}

export function isUnauthorized({ status, rejection, detail }: ProbeResult): boolean {
  if (rejection === 'error body') return NO_SESSION.test(detail) && !SERVER_ERROR.test(detail);
  return status === 401 || status === 403 || rejection === 'login redirect';
}

function wasDeleted({ calls }: CheckPhase, original: Call): boolean {
  const path = getPath(original);
  return calls.some(
    (call) =>
      call.protocol === 'http' && call.data[0]?.mode === 'delete' && path.startsWith(getPath(call)),
  );
}

function getPath({ data }: Call): string {
  return stripQuery(data[0]?.key ?? '');
}

/** Finds a request that a restarted service rejected every time, so that it has no replay. */
export function findLockedOutRequest(phase: CheckPhase): Call | undefined {
  const { calls, activity, disturbedUs } = phase;
  const { services, setup } = activity;
  if (listRestartedServices(activity).length === 0) return undefined;
  const answered = calls.filter(
    ({ protocol, to, response }) => protocol === 'http' && services.has(to) && response !== null,
  );
  const isUnexpected = (call: Call): boolean =>
    getStatus(call) < 500 &&
    !setup.expectedStatuses.includes(getStatus(call)) &&
    !(NOT_FOUND.includes(getStatus(call)) && wasDeleted(phase, call)) &&
    !expectsFailureOf(setup, call.http!.method, getPath(call), call.http!.operation);
  return [...groupBy(answered, ({ pattern }) => pattern).values()]
    .filter((kind) =>
      kind.every((call) => call.response!.isError && call.answered!.atUs >= disturbedUs),
    )
    .map((kind) => kind.at(-1)!)
    .find(isUnexpected);
}
