import {
  SUCCESS_STATUSES,
  type Api,
  type Authentication,
  type Operation,
  type Parameter,
} from '../operation.ts';
import { Secret } from '../placeholders.ts';
import { isLoginPath } from '../unique-fields.ts';
import { groupPairs } from './bodies.ts';
import { findMainCredentials, getMechanism, type Credential } from './credentials.ts';
import { readPathTemplate } from './path-template.ts';
import type { Recording } from './recording.ts';
import { selectRequests, type ApiRequest } from './select-requests.ts';
import { ValueConverter } from './value-converter.ts';

const SIGN_UP_PATH = /(?:register|sign[-_]?up)\/?$/i;

/** Makes one operation from the first request with each method and path template. */
export function toApi(recording: Recording, file: string): Api {
  const requests = selectRequests(recording.requests);
  const converter = new ValueConverter(recording, requests);
  const uses = findMainCredentials(requests);
  const mechanism = uses.length === 0 ? '' : getMechanism(uses[0]![0]);
  const operations = new Map<string, Operation>();
  for (const request of requests) {
    const { path, parameters } = readPathTemplate(request, converter);
    const shape = `${request.method} ${path.replaceAll(/\{\w+\}/g, '{}').replace(/(?<=.)\/$/, '')}`;
    const operation =
      operations.get(shape) ?? toOperation(request, path, parameters, converter, mechanism);
    operations.set(shape, operation);
    converter.operations.set(request.index, getKey(operation));
  }
  const authentication = toAuthentication(uses, converter);
  const secured = new Set(
    uses
      // A login inherits the collection's token, and a browser sends its cookie anyway.
      .filter(([{ kind }, request]) => kind === 'key' || kind === 'basic' || !isSignIn(request))
      .map(([, { index }]) => converter.operations.get(index)),
  );
  if (authentication !== null && 'source' in authentication)
    secured.delete(authentication.source.operation);
  return {
    file,
    operations: [...operations.values()].map((one) => ({
      ...one,
      isSecured: secured.has(getKey(one)),
    })),
    authentication,
  };
}

function getKey({ method, path }: Operation): string {
  return `${method.toUpperCase()} ${path}`;
}

function isSignIn({ method, path }: ApiRequest): boolean {
  return method === 'post' && (isLoginPath(path) || SIGN_UP_PATH.test(path));
}

function toOperation(
  request: ApiRequest,
  path: string,
  pathParameters: readonly Parameter[],
  converter: ValueConverter,
  mechanism: string,
): Operation {
  const { method, body, status, response } = request;
  const headers = request.headers.filter(([name]) => !/^(?:authorization|cookie)$/i.test(name));
  const others = (
    [
      ['query', request.query],
      ['header', headers],
    ] as const
  ).flatMap(([place, pairs]) =>
    groupPairs(pairs)
      .filter(
        ([name]) => `${place} ${name.toLowerCase()}` !== mechanism && /^[\w.$[\]:-]+$/.test(name),
      )
      .map(([name, value]) => ({
        name,
        place,
        value: converter.convertParameter(name, value, request),
      })),
  );
  return {
    method,
    path,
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
): Authentication | null {
  const [credential] = uses[0] ?? [];
  if (credential === undefined || !('text' in credential)) return credential ?? null;
  const texts = uses.map(([one, { index }]) => ['text' in one ? one.text : '', index] as const);
  const source = texts
    .map(([text, index]) => converter.findReference('token', text, index))
    .find((reference) => reference !== null);
  const fixed = texts
    .map(([text]) => converter.variables.reveal(text))
    .find((text) => text !== '' && !text.includes('\ufdd0'));
  const origin =
    source !== undefined ? { source } : fixed !== undefined && { secret: new Secret(fixed) };
  return credential.kind === 'token'
    ? { kind: 'token', scheme: credential.scheme, ...origin }
    : { kind: 'key', place: credential.place, name: credential.name, ...origin };
}
