// Guesses that a response which counts as a success may be a refusal. A doubt chooses what to try,
// proposes a `succeeded` line, and makes a verdict that depends on it inconclusive.

import { isRecord } from '../../../util/index.ts';
import { maskIdentifiers } from '../calls/call-text.ts';
import { readJson, type Exchange } from './exchange.ts';
import { isSuccess } from './success.ts';

export interface Doubt {
  readonly exchange: Exchange;
  /** An expression that is false for this response: `response.body.code === 0`. */
  readonly condition: string;
}

type Body = Readonly<Record<string, unknown>>;

/* eslint-disable words/no-word-lists -- These can make a run inconclusive, but never fail it. */
const CODE_FIELD =
  /^(?:(?:err(?:or)?|ret(?:urn)?|res(?:ult|p|ponse)?|status|biz)?_?code|err_?no|ret|status)$/i;
const MESSAGE_FIELD = /(?:msg|message)$|^(?:info|reason)$/i;
const ERROR_FIELD = /^(?:user_?)?err(?:ors?|no)?(?:_?(?:code|message|msg|description|details?))?$/i;
/** A body with a value in any other field carries a result. */
const DETAIL_FIELD =
  /^(?:status_?text|cause|hint|fields?|param|issues|retry_?after|instance|url|method|details?|description|title|type|name|stack|path|meta|extensions|time(?:stamp)?|(?:request|trace|correlation)_?id|__typename)$/i;
const SUCCESS_VALUE = /^(?:0+|20\d|20+|ok)$|^success|\bsuccessful|成功/i;
const FAILURE_VALUE = /^(?:error|fail)$/;
const FLAGS = ['ok', 'success'];
const LOGIN_PAGE = /\/(?:log-?[io]n|sign[-_]?in|auth|authorize|authenticate|sso|sessions?\/new)\b/i;
/** These requests lead to the login page when they succeed. */
const LEADS_TO_LOGIN = /log-?out|sign[-_]?(?:out|up)|regist|password|verif|confirm/i;
/* eslint-enable words/no-word-lists */

const BODY = 'response.body';
/** Reaches the fields of a GraphQL result. */
const MAX_DEPTH = 3;
/** A boolean among more fields is data, such as `done` in a task. */
const MAX_FIELDS_WITH_FLAG = 4;

/**
 * Returns null if the response failed, or if `succeeded` has decided it.
 * @param usual An earlier response to the same request.
 */
export function findDoubt(exchange: Exchange, usual?: Exchange): Doubt | null {
  if (exchange.succeeded !== undefined || !isSuccess(exchange)) return null;
  const isComparable = usual !== undefined && isSuccess(usual);
  const condition =
    (isComparable ? compareCodes(exchange, usual) : null) ??
    examine(exchange) ??
    (isComparable ? compareForms(exchange, usual) : null);
  return condition === null ? null : { exchange, condition };
}

/** Whether the response is a success that nothing in it puts in doubt. */
export function isClearSuccess(exchange: Exchange): boolean {
  return isSuccess(exchange) && (exchange.succeeded === true || examine(exchange) === null);
}

/** A read and a write that always get the same message, and no data, may both have been refused. */
export function findCommonDoubt(exchanges: readonly Exchange[]): Doubt | null {
  const [exchange] = exchanges;
  const body = readJson(exchange?.response);
  if (!isBody(body) || !Object.values(body).includes(null)) return null;
  const isSame = (one: Exchange): boolean =>
    one.succeeded === undefined && JSON.stringify(readJson(one.response)) === JSON.stringify(body);
  const [code, message] = ['number', 'string'].map((type) =>
    Object.keys(body).find((key) => typeof body[key] === type),
  );
  if (code === undefined || message === undefined || hasId(body) || !exchanges.every(isSame))
    return null;
  if (new Set(exchanges.map(({ method }) => method === 'GET')).size === 1) return null;
  return { exchange: exchange!, condition: `${access(BODY, code)} !== ${toLiteral(body[code])}` };
}

/** Labels a response below 400 that is not a clear success. */
export function labelRejection(exchange: Exchange): string | null {
  const { status, grpcStatus, succeeded } = exchange;
  if ((status ?? 400) >= 400 || grpcStatus !== undefined || isClearSuccess(exchange)) return null;
  if (status! < 300) return 'error body';
  return succeeded === false ? 'error redirect' : 'login redirect';
}

export function isErrorBody(body: unknown): boolean {
  return examineBody(body, BODY) !== null;
}

/** Proposes the condition of `succeeded` for the responses of one service, if they need one. */
export function proposeCondition(exchanges: readonly Exchange[]): string | null {
  const open = exchanges.filter((one) => one.succeeded === undefined && isSuccess(one));
  const bodies = open.map(({ response }) => readJson(response)).filter(isBody);
  const key = bodies.map(findCodeField).find((one) => one !== undefined);
  const wrapped = bodies.filter((body) => key !== undefined && findCodeField(body) === key);
  const hasResult = (body: Body): boolean => Object.values(body).some(isPayload);
  const clear = wrapped.filter((body) => !isErrorBody(body));
  const results = clear.some(hasResult) ? clear.filter(hasResult) : clear;
  const seen = [...new Set(results.map((body) => body[key!]))];
  const conventional = seen.filter((code) => matches(SUCCESS_VALUE, code));
  const codes = (seen.length > 1 ? conventional : seen).map(toLiteral);
  const isEnvelope = wrapped.length * 2 > bodies.length && !exchanges.some(hasWrappedError);
  if (codes.length === 0 || (!isEnvelope && clear.length === wrapped.length)) {
    // Without a success, the code of one is unknown.
    const others = bodies.filter(
      (body) => !wrapped.includes(body) || FLAGS.some((flag) => flag in body),
    );
    return others.map((body) => examineBody(body, BODY)).find(Boolean) ?? null;
  }
  const field = access(BODY, key!);
  const value = bodies.every((body) => key! in body) ? field : `(${field} ?? ${codes[0]!})`;
  return codes.map((code) => `${value} === ${code}`).join(' || ');
}

/** Such a service also reports its errors in the status. */
function hasWrappedError({ status, response }: Exchange): boolean {
  const body = readJson(response);
  return (
    status! >= 400 &&
    status! < 500 &&
    status !== 401 &&
    status !== 404 &&
    isBody(body) &&
    findCodeField(body) !== undefined
  );
}

function examine(exchange: Exchange): string | null {
  const { method, path, status, response } = exchange;
  const [from = ''] = path.split('?', 1);
  if (status! >= 300) {
    const to = findTarget(exchange) ?? '';
    if (!LOGIN_PAGE.test(to) || LEADS_TO_LOGIN.test(from)) return null;
    return !LOGIN_PAGE.test(from) || from === to ? excludeTarget(to) : null;
  }
  // The response to `GET /errors` is the list that was requested.
  if (method === 'GET' && ERROR_FIELD.test(from.split('/').at(-1)!)) return null;
  const body = readJson(response);
  // An array is a batch of responses, unless it is a collection that was read.
  if (Array.isArray(body) && method !== 'GET' && body.every(isErrorBody))
    return examineBody(body[0], `${BODY}[0]`);
  return examineBody(body, BODY);
}

/** @param at The expression for `body`. */
function examineBody(body: unknown, at: string): string | null {
  if (!isBody(body)) return null;
  if ('jsonrpc' in body) return isEmpty(body['error']) ? null : `!${access(at, 'error')}`;
  // A stored record, such as a job, may report that it failed.
  if (hasId(body)) return null;
  const flag = FLAGS.find((key) => typeof body[key] === 'boolean');
  if (flag !== undefined) return body[flag] === true ? null : `${access(at, flag)} !== false`;
  const { data, ...rest } = body;
  if (matches(FAILURE_VALUE, rest['status']))
    return `${access(at, 'status')} !== ${toLiteral(rest['status'])}`;
  // GraphQL has one field in `data` for each field of the query.
  const results = isBody(data) ? Object.entries(data) : [];
  const hasData = isBody(data)
    ? results.some(([, one]) => one !== null && !isErrorBody(one))
    : !isEmpty(data);
  const keys = Object.keys(rest).filter((key) => rest[key] !== null);
  const isDescriptive = (key: string): boolean =>
    [CODE_FIELD, MESSAGE_FIELD, ERROR_FIELD, DETAIL_FIELD].some((names) => names.test(key));
  if (hasData || !keys.every(isDescriptive)) return null;
  const code = findCodeField(body);
  if (code !== undefined) {
    const texts = [code, ...keys.filter((key) => MESSAGE_FIELD.test(key))];
    if (texts.some((key) => matches(SUCCESS_VALUE, body[key]))) return null;
    return `${access(at, code)} === ${typeof body[code] === 'number' ? '0' : "'OK'"}`;
  }
  const error = keys.find((key) => ERROR_FIELD.test(key) && !isEmpty(rest[key]));
  if (error !== undefined)
    return `!${access(at, error)}${Array.isArray(rest[error]) ? '?.length' : ''}`;
  const inner = results.map(([key, one]) => examineBody(one, access(access(at, 'data'), key)));
  return inner.find(Boolean) ?? null;
}

/** Returns `code` for `{ code, msg, data }`, but not for a coupon or an order that has a status. */
function findCodeField(body: Body): string | undefined {
  if (hasId(body)) return undefined;
  const keys = Object.keys(body);
  const hasMessage = keys.some((key) => MESSAGE_FIELD.test(key));
  return keys.find((key) => {
    const value = body[key];
    if (!CODE_FIELD.test(key)) return false;
    if (typeof value === 'number') return hasMessage || 'data' in body || ERROR_FIELD.test(key);
    if (typeof value !== 'string' || key === 'status') return false;
    return 'data' in body || (hasMessage && (/_|^-?\d+$/.test(value) || SUCCESS_VALUE.test(value)));
  });
}

/** Finds a code that differs from that of the usual response, whatever its field is called. */
function compareCodes(one: Exchange, usual: Exchange): string | null {
  const [ours, theirs] = [readJson(one.response), readJson(usual.response)];
  if (!isBody(ours) || !isBody(theirs) || hasId(ours)) return null;
  const changed = Object.keys(theirs).filter((key) => key in ours && ours[key] !== theirs[key]);
  const hasOnlyMessage =
    !Object.values(ours).some(isPayload) &&
    Object.keys(theirs).some((key) => ours[key] == null) &&
    Object.keys(ours).some((key) => typeof ours[key] === 'string' && ours[key] !== theirs[key]);
  const isCode = (key: string): boolean =>
    !matches(SUCCESS_VALUE, ours[key]) &&
    matches(SUCCESS_VALUE, theirs[key]) &&
    (hasOnlyMessage || CODE_FIELD.test(key) || Number.isNaN(Number(theirs[key])));
  const code = findCodeField(theirs);
  const key = code !== undefined && changed.includes(code) ? code : changed.find(isCode);
  if (key === undefined) return null;
  if (matches(SUCCESS_VALUE, ours[key]) && matches(SUCCESS_VALUE, theirs[key])) return null;
  // The usual response may be the refusal.
  return isErrorBody(theirs) && !isErrorBody(ours)
    ? null
    : `${access(BODY, key)} === ${toLiteral(theirs[key])}`;
}

/** Finds another redirect, other fields in place of the usual ones, or another flag of a write. */
function compareForms(one: Exchange, usual: Exchange): string | null {
  const [to, usualTo] = [findTarget(one), findTarget(usual)];
  // The last of several segments may be the name of a new item.
  const mask = (path: string | null): string | null =>
    path && maskIdentifiers(path).replace(/(?<=.)\/[^/]*$/, '/');
  if (mask(to) !== mask(usualTo))
    return to === null ? `response.status === ${usual.status!}` : excludeTarget(to);
  // `succeeded` could read the usual body, but not this one, which may be an error page.
  if (usual.succeeded === true && isBody(readJson(usual.response)) && one.status === usual.status)
    return `typeof ${BODY} === 'object' && ${proposeCondition([{ ...usual, succeeded: undefined }]) ?? '...'}`;
  const [ours, theirs] = [listFields(one), listFields(usual)];
  const added = [...ours.keys()].find((field) => !theirs.has(field));
  if (added !== undefined && [...theirs.keys()].some((field) => !ours.has(field)))
    return `${added} == null`;
  const body = readJson(one.response);
  const maxFields = isBody(body) && hasId(body) ? 2 : MAX_FIELDS_WITH_FLAG;
  if (one.method === 'GET' || ours.size > maxFields) return null;
  const flag = [...ours].find(
    ([field, value]) => typeof value === 'boolean' && theirs.get(field) === !value,
  );
  return flag === undefined ? null : `${flag[0]} !== ${String(flag[1])}`;
}

/** Lists the fields that have a value, by their expression. A list counts as one field. */
function listFields({ response }: Exchange): Map<string, unknown> {
  const fields = new Map<string, unknown>();
  const visit = (value: unknown, at: string, depth: number): void => {
    if (isBody(value) && depth < MAX_DEPTH)
      for (const [key, item] of Object.entries(value))
        visit(item, access(at, maskIdentifiers(key)), depth + 1);
    else if (Array.isArray(value) ? value.length > 0 || depth === 0 : value != null)
      fields.set(at, value);
  };
  visit(readJson(response), BODY, 0);
  return fields;
}

function findTarget({ status, response }: Exchange): string | null {
  const location = status! >= 300 ? response?.headers['location'] : undefined;
  return location?.replace(/^(?:\w+:)?\/\/[^/]*|[?#].*/g, '') ?? null;
}

function excludeTarget(path: string): string {
  return path === '/'
    ? "response.headers.location !== '/'"
    : `!response.headers.location?.includes(${toLiteral(path)})`;
}

function access(object: string, key: string): string {
  if (!/^[a-z_$][\w$]*$/i.test(key)) return `${object}?.[${toLiteral(key)}]`;
  return `${object}${object === BODY ? '' : '?'}.${key}`;
}

function toLiteral(value: unknown): string {
  return JSON.stringify(value).replace(/^"([^'\\]*)"$/, "'$1'");
}

function matches(pattern: RegExp, value: unknown): boolean {
  return (typeof value === 'string' || typeof value === 'number') && pattern.test(String(value));
}

function isBody(value: unknown): value is Body {
  return isRecord(value) && !Array.isArray(value);
}

function hasId(body: Body): boolean {
  return !isEmpty(body['id'] ?? body['_id']);
}

function isPayload(value: unknown): boolean {
  return typeof value === 'object' && !isEmpty(value);
}

function isEmpty(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.keys(value).length === 0;
  return value === undefined || value === null || value === false || value === '' || value === 0;
}
