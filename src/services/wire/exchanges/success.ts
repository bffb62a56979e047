// The one definition of a successful response: the service's `succeeded` option, or else the status.

import type { ResponseJudge } from '../../../sim/index.ts';
import { isRecord } from '../../../util/index.ts';
import { findOperation } from '../calls/http-operation.ts';
import { parseText, readJson, readText, type Exchange } from './exchange.ts';

/** The argument of a service's `succeeded` function. */
export interface ServiceResponse {
  readonly method: string;
  /** The path of the request, without the query string. */
  readonly path: string;
  /** Always below 400. */
  readonly status: number;
  /** Response headers, with lower-case names. */
  readonly headers: Readonly<Record<string, string>>;
  /** Parsed JSON, or else text. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- its shape is the user's own
  readonly body: any;
}

export type SuccessRule = (response: ServiceResponse) => unknown;

export function isSuccess(exchange: Exchange): boolean {
  const { status, grpcStatus = 0, succeeded } = exchange;
  if (status === null || status >= 400 || grpcStatus !== 0) return false;
  return succeeded ?? !hasProtocolError(exchange);
}

/** Like gRPC, these protocols have a status of their own. @standard GraphQL and JSON-RPC 2.0 */
function hasProtocolError(exchange: Exchange): boolean {
  if (findOperation(exchange) === null) return false;
  const results = [readJson(exchange.response)].flat();
  const isError = (result: unknown): boolean => {
    if (!isRecord(result)) return false;
    const { jsonrpc, error, errors, data } = result;
    if (jsonrpc !== undefined) return error != null;
    const hasData = Object.values(data ?? {}).some((value) => value !== null);
    return Array.isArray(errors) && errors.length > 0 && !hasData;
  };
  return results.length > 0 && results.every(isError);
}

/** @param onError Receives what the rule has thrown. */
export function createJudge(
  rule: SuccessRule,
  onError: (error: unknown, exchange: Exchange) => void,
): ResponseJudge {
  return (exchange) => {
    const { method, path, status, response: message } = exchange;
    if (status === null || status < 200 || status >= 400 || message?.isComplete !== true)
      return undefined;
    const text = readText(message, Infinity);
    const response = {
      method,
      path: path.split('?', 1)[0]!,
      status,
      headers: { ...message.headers },
      body: parseText(text, text),
    };
    if (needsObject(rule, response)) return undefined;
    try {
      const result = rule(response);
      if (typeof (result as Partial<PromiseLike<unknown>> | null)?.then === 'function')
        throw new TypeError('it returned a promise');
      return Boolean(result);
    } catch (error) {
      onError(error, exchange);
      return undefined;
    }
  };
}

/** Whether the rule reads a field of a body that has no fields, such as a page or an empty one. */
function needsObject(rule: SuccessRule, response: ServiceResponse): boolean {
  const body: unknown = response.body;
  // A proxy cannot pass for a string, and such a rule handles text itself. @standard ECMAScript
  if ((isRecord(body) && !Array.isArray(body)) || /\btypeof\b/.test(String(rule))) return false;
  const fields: string[] = [];
  const has = (target: object, key: string | symbol): boolean => {
    if (typeof key === 'string' && !(key in target) && Number.isNaN(Number(key))) fields.push(key);
    return key in target;
  };
  const get = (target: object, key: string | symbol): unknown => {
    const value: unknown = has(target, key) ? Reflect.get(target, key) : undefined;
    return typeof value === 'function' ? value.bind(target) : value;
  };
  try {
    rule({ ...response, body: new Proxy(Object(body) as object, { get, has }) });
  } catch {
    // The call with the real body reports any error that a missing field did not cause.
  }
  return fields.length > 0;
}
