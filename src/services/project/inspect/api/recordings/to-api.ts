import { isMapping, type Path } from '../../../../../util/index.ts';
import {
  SUCCESS_STATUSES,
  type Api,
  type Authentication,
  type Operation,
  type Parameter,
} from '../operation.ts';
import { isPlaceholder, RecordedValue } from '../placeholders.ts';
import { groupPairs } from './bodies.ts';
import { findMainCredentials, type Credential } from './credentials.ts';
import { readPathTemplate } from './path-template.ts';
import { findLogin, type RecordedSession } from './recorded-session.ts';
import { Hidden } from './redactor.ts';
import { findRpc, omitPages, type ApiRequest } from './select-requests.ts';
import { ValueConverter, type SessionFacts } from './value-converter.ts';

/** The operations of a recording. */
export interface RecordedApi extends Api {
  readonly file: string;
  /** One message for each request that cannot be read. */
  readonly warnings: readonly string[];
  /** The values that the operations do not copy, by the key of their {@link RecordedValue}. */
  readonly hidden: ReadonlyMap<string, readonly [Hidden, ApiRequest]>;
  /** The operation and the field of each real email address that was replaced. */
  readonly replacedEmails: readonly string[];
  /** The name of the operation of each request, by its index. */
  readonly names: ReadonlyMap<number, string>;
}

/** Makes one operation from the first request with each method and path template. */
export function toApi(
  session: RecordedSession,
  facts: SessionFacts = { signIns: session.signIns, issued: new Set() },
): RecordedApi {
  const { signIns } = facts;
  const requests = omitPages(session.requests);
  const converter = new ValueConverter(session, facts);
  const hidden = new Map<string, readonly [Hidden, ApiRequest]>();
  const replacedEmails: string[] = [];
  const listReplaced = (operation: Operation, request: ApiRequest): Operation =>
    mapValues(operation, (value, path) => {
      const key = `${getKey(operation)} ${path.join('.') || 'body'}`;
      if (converter.redactor.isReplacedEmail(value)) replacedEmails.push(key);
      if (!(value instanceof Hidden)) return value;
      hidden.set(key, [value, request]);
      return new RecordedValue(key);
    });
  const uses = findMainCredentials(requests);
  const login = findLogin(
    session.requests.filter(({ index }) => signIns.has(index) && index <= session.end),
  );
  const operations = new Map<string, Operation>();
  for (const request of requests) {
    const { path, parameters } = readPathTemplate(request, converter);
    const shape = `${request.method} ${path.replaceAll(/\{\w+\}/g, '{}').replace(/(?<=.)\/$/, '')} ${findRpc(request)?.name ?? ''}`;
    const isLogin = signIns.has(request.index) && request.index <= (login?.index ?? -1);
    const mayLogOut = parameters.length === 0 && session.mayLogOut(request);
    const operation: Operation = operations.get(shape) ?? {
      ...listReplaced(toOperation(request, path, parameters, converter, session), request),
      ...((isLogin || mayLogOut) && { sessionRole: isLogin ? 'login' : 'possible logout' }),
    };
    operations.set(shape, operation);
    converter.operations.set(request.index, getKey(operation));
  }
  const authentication = toAuthentication(uses, converter, session);
  const secured = new Set(
    uses
      // A login inherits the collection's token, and a browser sends its cookie anyway.
      .filter(([{ kind }, { index }]) => kind === 'key' || kind === 'basic' || !signIns.has(index))
      .map(([, { index }]) => converter.operations.get(index)),
  );
  if (authentication !== null && 'source' in authentication)
    secured.delete(authentication.source.operation);
  return {
    file: session.file,
    operations: [...operations.values()].map((one) => ({
      ...one,
      isSecured: secured.has(getKey(one)),
    })),
    authentication,
    warnings: session.recording.mistakes.map(({ problem, fix }) => `${problem}. ${fix}`),
    hidden,
    replacedEmails,
    names: converter.operations,
  };
}

function getKey({ method, path, rpc }: Operation): string {
  return `${method.toUpperCase()} ${path}${rpc === undefined ? '' : ` ${rpc.name}`}`;
}

/** The path of a parameter starts with its place, and that of a field of the body with its key. */
function mapValues(
  operation: Operation,
  convert: (value: unknown, path: Path) => unknown,
): Operation {
  const visit = (value: unknown, path: Path): unknown => {
    if (Array.isArray(value)) return value.map((item, at) => visit(item, [...path, at]));
    if (!isMapping(value) || isPlaceholder(value) || value instanceof Hidden)
      return convert(value, path);
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, visit(item, [...path, key])]),
    );
  };
  const { parameters, body } = operation;
  return {
    ...operation,
    parameters: parameters.map((one) => ({
      ...one,
      value: visit(one.value, [one.place, one.name]),
    })),
    body:
      typeof body === 'object' && body !== null ? { ...body, value: visit(body.value, []) } : body,
  };
}

function toOperation(
  request: ApiRequest,
  path: string,
  pathParameters: readonly Parameter[],
  converter: ValueConverter,
  session: RecordedSession,
): Operation {
  const { method, body, status, response } = request;
  const headers = request.headers.filter(
    ([name]) => !/^cookie$/i.test(name) && !session.headerNames.has(name.toLowerCase()),
  );
  const others = (
    [
      ['query', request.query],
      ['header', headers],
    ] as const
  ).flatMap(([place, pairs]) =>
    groupPairs(pairs)
      .filter(([name]) => /^[\w.$[\]:-]+$/.test(name))
      .map(([name, value]) => ({
        name,
        place,
        value: converter.convertParameter(name, value, request),
      })),
  );
  const rpc = findRpc(request);
  return {
    method,
    path,
    ...(rpc != null && { rpc }),
    parameters: [...pathParameters, ...others],
    body:
      typeof body === 'object' && body !== null
        ? { value: converter.convertBody(body.value, request), type: body.type, isExample: true }
        : body,
    // A client without a cache gets 200 where the browser got 304.
    statuses: status === null ? SUCCESS_STATUSES : [status === 304 ? 200 : status],
    allowsOtherErrors: true,
    response: converter.convertResponse(response),
    isSecured: false,
  };
}

function toAuthentication(
  uses: readonly (readonly [Credential, ApiRequest])[],
  converter: ValueConverter,
  session: RecordedSession,
): Authentication | null {
  const [credential] = uses[0] ?? [];
  if (credential === undefined || !('text' in credential)) return credential ?? null;
  const source = uses
    .map(([one, request]) => session.findSource('token', 'text' in one ? one.text : '', request))
    .map((one) => converter.toReference(one))
    .find((reference) => reference !== null);
  const origin = source !== undefined && { source };
  return credential.kind === 'token'
    ? { kind: 'token', scheme: credential.scheme, ...origin }
    : { kind: 'key', place: credential.place, name: credential.name, ...origin };
}
