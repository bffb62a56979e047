import { findOperation, isClearSuccess, type Exchange } from '../wire/index.ts';

/** @standard RFC 9110 */
const WRITE_METHODS = ['POST', 'PUT', 'PATCH', 'DELETE'];
/** @standard RFC 9110 */
const READ_METHODS = ['GET', 'HEAD'];
export const NOT_FOUND: readonly number[] = [404, 410];
const HEALTH_CHECK =
  // eslint-disable-next-line words/no-word-lists -- This can make a run inconclusive.
  /(?:^|\/)_*(?:health(?:z|-?check)?|read(?:y|yz|iness)|live(?:z|ness)?|ping)(?:\/\w*)?$|^\/(?:status|metrics|up)\/?$|^\/grpc\.health\./i;
// eslint-disable-next-line words/no-word-lists -- This can make a run inconclusive.
const LOGIN = /\/(?:log-?in|sign[-_]?in|oauth2?\/token|auth\/token)\/?$/i;

/** A gRPC call is always a POST, so its method does not say whether it writes. */
export function isWrite(request: Exchange): boolean {
  const { method, grpcStatus } = request;
  const mayWrite = WRITE_METHODS.includes(method) && grpcStatus === undefined;
  return mayWrite && findOperation(request)?.isQuery !== true;
}

export function isRead({ method }: Exchange): boolean {
  return READ_METHODS.includes(method);
}

/**
 * Health checks and logins prepare a test. Their success does not show that anything was tested.
 * Only their names identify them, so this may make a run inconclusive, but never fails it.
 */
export function isPreparation(request: Exchange): boolean {
  const path = stripQuery(request.path);
  const field = findOperation(request)?.name ?? '';
  return HEALTH_CHECK.test(path) || LOGIN.test(path) || LOGIN.test(`/${field}`);
}

/** Whether the response shows that its route was tested. A doubtful success does not. */
export function isServed(exchange: Exchange, expected: readonly number[]): boolean {
  return isClearSuccess(exchange) || expected.includes(exchange.status!);
}

export function stripQuery(path: string): string {
  return path.replace(/[?#].*/s, '');
}
