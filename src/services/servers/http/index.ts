import { registerEndpoint } from '../endpoints.ts';
import type { Mock, Server } from '../server.ts';
import { HttpServer, type HttpOptions } from './http-server.ts';
import { type HttpRecord, matchRoute, ROUTE, type HttpRoutes } from './routes.ts';
import { listSideEffects } from './side-effects.ts';

export type { HttpOptions } from './http-server.ts';
export type { HttpAnswer, HttpRecord, HttpRequest, HttpRoutes } from './routes.ts';

/** An HTTP stub for a third-party API, with the requests that it received in the latest run. */
export type HttpService = Mock & {
  /** All requests, in the order in which they were handled. */
  readonly requests: readonly HttpRecord[];
  /**
   * Returns the requests whose handler ran, even if the response was lost:
   * `payments.done('POST /v1/charges')`.
   */
  readonly done: (route?: string) => readonly HttpRecord[];
};

/**
 * Creates a mock of a third-party HTTP API: `http({ 'POST /v1/charges': ({ body }) => ({ status:
 * 201, body }) })`. The handler runs for every request, including retries. To model idempotency
 * keys, implement them in the handler.
 */
export function http(
  routes: HttpRoutes,
  {
    latencyMs = [5, 50],
    errorRate = 0,
    lostResponseRate = 0,
    safeToRepeat = [],
    idempotencyKey,
    port = 80,
  }: HttpOptions = {},
): HttpService {
  const bounds = typeof latencyMs === 'number' ? ([latencyMs, latencyMs] as const) : latencyMs;
  const settings = { latencyMs: bounds, errorRate, lostResponseRate, safeToRepeat, port };
  const requests: HttpRecord[] = [];
  const listEffects: Mock['listSideEffects'] = () => listSideEffects(requests, idempotencyKey);
  const server: Server = ({ tcp }, env) => {
    // The first incarnation marks the start of a new run.
    if (env.incarnation === 1) requests.length = 0;
    registerEndpoint(env, {
      kind: 'http',
      routes: Object.keys(routes),
      requests,
      idempotencyKey,
      listSideEffects: listEffects,
    });
    return new HttpServer(tcp, env, routes, settings, requests);
  };
  // A request that a wildcard handled can also be selected by its own method and path.
  const isFor = (route: string, request: HttpRecord): boolean =>
    route !== '*' && Object.hasOwn(routes, route)
      ? request.route === route
      : matchRoute([route], request.method, request.path) !== null;
  return Object.assign(server, {
    requests,
    listSideEffects: listEffects,
    done: (route?: string) =>
      requests.filter(
        (request) =>
          request.outcome !== 'refused' &&
          request.route !== null &&
          (route === undefined || isFor(route, request)),
      ),
  });
}

/** Creates a stub from a scenario file's mapping, which mixes routes and options. */
export function createHttpFromMapping(mapping: Readonly<Record<string, unknown>>): HttpService {
  const entries = Object.entries(mapping);
  const routes = entries.filter(([key]) => ROUTE.test(key));
  const options = entries.filter(([key]) => !ROUTE.test(key));
  return http(Object.fromEntries(routes) as HttpRoutes, Object.fromEntries(options));
}
