import type { Server } from '../server.ts';
import { HttpServer, type HttpOptions, type HttpRecord } from './http-server.ts';
import { ROUTE, type HttpRoutes } from './routes.ts';

export type { HttpOptions } from './http-server.ts';
export type { HttpRecord } from './http-server.ts';
export type { HttpAnswer, HttpRequest, HttpRoutes } from './routes.ts';

/** Somebody else's service, and what it did in the latest run. */
export type HttpService = Server & {
  /** All requests, in the order in which they were worked on. */
  readonly requests: readonly HttpRecord[];
  /** Those whose work was done, whether or not the client heard of it: `payments.done('POST /v1/charges')`. */
  readonly done: (route?: string) => readonly HttpRecord[];
};

/**
 * An HTTP service of others: `http({ 'POST /v1/charges': ({ body }) => ({ status: 201, body }) })`. It does what it is asked for each
 * time that it is asked; an answer that repeats the first for the same key is the function's own affair.
 */
export function http(
  routes: HttpRoutes,
  { latencyMs = [5, 50], errorRate = 0, lostAnswerRate = 0, port = 80 }: HttpOptions = {},
): HttpService {
  const bounds = typeof latencyMs === 'number' ? ([latencyMs, latencyMs] as const) : latencyMs;
  const settings = { latencyMs: bounds, errorRate, lostAnswerRate, port };
  const requests: HttpRecord[] = [];
  const server: Server = ({ tcp }, env) => {
    // Another run begins.
    if (env.incarnation === 1) requests.length = 0;
    return new HttpServer(tcp, env, routes, settings, requests);
  };
  return Object.assign(server, {
    requests,
    done: (route?: string) =>
      requests.filter(
        (request) =>
          request.outcome !== 'refused' &&
          request.route !== null &&
          (route === undefined || request.route === route),
      ),
  });
}

/** Routes and options in one mapping, as a scenario file has them. */
export function httpFrom(written: Readonly<Record<string, unknown>>): HttpService {
  const entries = Object.entries(written);
  const routes = entries.filter(([key]) => ROUTE.test(key));
  const options = entries.filter(([key]) => !ROUTE.test(key));
  return http(Object.fromEntries(routes) as HttpRoutes, Object.fromEntries(options));
}
