// Guesses which responses reject a request although their HTTP status is below 400. The guess chooses
// the requests to replay, and can withhold a pass. A failure also needs a run without faults to differ.

import { isRecord } from '../../../util/index.ts';
import { readJson, type Exchange } from './exchange.ts';

export type Rejection = 'error body' | 'login redirect';

/** The fields that describe an outcome. A body with any other field carries a result. */
const ENVELOPE_FIELD =
  // eslint-disable-next-line words/no-word-lists -- This can make a run inconclusive.
  /^(?:status_?(?:code|text)?|code|message|msg|reason|cause|hint|fields?|param|issues|retry_?after|instance|url|method|details?|description|title|type|name|stack|path|meta|extensions|jsonrpc|time(?:stamp)?|(?:request|trace|correlation)_?id|__typename)$/i;
// eslint-disable-next-line words/no-word-lists -- This can make a run inconclusive.
const ERROR_FIELD = /^(?:user_?)?err(?:ors?)?(?:_?(?:code|message|msg|description|details?))?$/i;
// eslint-disable-next-line words/no-word-lists -- This can make a run inconclusive.
const LOGIN_PAGE = /\/(?:log-?[io]n|sign[-_]?in|auth|authorize|authenticate|sso|sessions?\/new)\b/i;
/** These requests lead to the login page when they succeed. */
// eslint-disable-next-line words/no-word-lists -- This can make a run inconclusive.
const LEADS_TO_LOGIN = /log-?out|sign[-_]?(?:out|up)|regist|password|verif|confirm/i;

/** Returns null unless the response has a status below 400 and only rejects the request. */
export function findRejection(exchange: Exchange): Rejection | null {
  const { method, path, status, response } = exchange;
  if (status === null || status >= 400 || response === undefined) return null;
  const [target = ''] = path.split('?', 1);
  if (status >= 300)
    return isLoginRedirect(target, response.headers['location'] ?? '') ? 'login redirect' : null;
  // The response to `GET /errors` is the list that was requested.
  if (method === 'GET' && ERROR_FIELD.test(target.split('/').at(-1)!)) return null;
  const body = readJson(response);
  // An array is a batch of responses, unless it is a collection that was read.
  const results: unknown[] = Array.isArray(body) && method !== 'GET' ? body : [body];
  return results.length > 0 && results.every(isErrorBody) ? 'error body' : null;
}

function isLoginRedirect(from: string, location: string): boolean {
  const to = location.replace(/^(?:\w+:)?\/\/[^/]*|[?#].*/g, '');
  if (!LOGIN_PAGE.test(to) || LEADS_TO_LOGIN.test(from)) return false;
  return !LOGIN_PAGE.test(from) || from === to;
}

export function isErrorBody(body: unknown): boolean {
  if (!isRecord(body)) return false;
  if ('jsonrpc' in body) return !isEmpty(body['error']);
  // A stored record, such as a job, may report that it failed.
  if (!isEmpty(body['id'] ?? body['_id'])) return false;
  const { ok, success, errcode, status, statusCode, code, data } = body;
  if (ok === true || success === true || errcode === 0) return false;
  if (ok === false || success === false || status === 'error' || status === 'fail') return true;
  // GraphQL has one field in `data` for each field of the query.
  const results = isRecord(data) ? Object.values(data) : [data];
  const hasNoData = results.every((one) => one === undefined || one === null || isErrorBody(one));
  const others = Object.keys(body).filter((key) => key !== 'data' && !ENVELOPE_FIELD.test(key));
  if (!hasNoData || others.some((key) => !ERROR_FIELD.test(key) && body[key] !== null))
    return false;
  return (
    others.some((key) => !isEmpty(body[key])) ||
    (('message' in body || 'msg' in body) && [status, statusCode, code].some(isErrorStatus)) ||
    results.some(isErrorBody)
  );
}

function isErrorStatus(value: unknown): boolean {
  return typeof value === 'number' && value >= 400 && value < 600;
}

function isEmpty(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.keys(value).length === 0;
  return value === undefined || value === null || value === false || value === '' || value === 0;
}
