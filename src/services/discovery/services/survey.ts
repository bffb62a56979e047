// Overview: Lists the operations of all services, at the addresses where clients reach them.
// `forwards.ts` finds the paths of gateways, and `coverage.ts` says which services the client tests.

import type { Api } from '../../project/index.ts';
import type { Call } from '../../../sim/index.ts';
import type { PublicRoute } from '../endpoints.ts';
import { findSchemas, type ServedSchema } from '../graphql/find-schemas.ts';
import { listGraphqlRoutes } from '../graphql/operations.ts';
import { isInfrastructure } from '../learn/names.ts';
import { getOperationName } from '../learn/template.ts';
import type { LiveRoute } from '../probe/observations.ts';
import type { ServiceProbe } from '../probe/service-probe.ts';
import { listWrittenPaths } from '../probe/written-paths.ts';
import { fetchDescription } from '../served-description.ts';
import type { Session } from '../sessions/session.ts';
import {
  findEntrance,
  findForwards,
  type Forward,
  type GatewayPaths,
  type SentCredentials,
} from './forwards.ts';
import type { Listener } from './listeners.ts';

const MAX_COMMON_PREFIXES = 3;

export interface SurveyContext {
  readonly connect: (address: string) => Session;
  readonly probe: ServiceProbe;
  readonly calls: readonly Call[];
  /** Returns the name of the service that received a call. */
  readonly getReceiver: (call: Call) => string;
  /** Logs in with the operations that are known so far, and returns what a route then accepts. */
  readonly logIn: (known: Survey, route: PublicRoute) => Promise<SentCredentials>;
}

/** The operations that one service implements. */
interface ServiceOperations {
  readonly service: string;
  readonly names: readonly string[];
  /** The addresses of the gateways that pass requests on to it. */
  readonly gateways: readonly string[];
  readonly isGateway: boolean;
}

export interface Survey {
  /** The address that the clients call, unless a route names another. */
  readonly target: string;
  readonly routes: readonly PublicRoute[];
  /** The OpenAPI descriptions that the services serve. */
  readonly apis: readonly Api[];
  readonly services: readonly ServiceOperations[];
  /** Sentences about the operations that could not be listed. */
  readonly notes: readonly string[];
}

interface Findings extends Listener {
  readonly routes: readonly LiveRoute[];
  readonly served: Api | string | null;
  readonly schemas: readonly ServedSchema[];
}

/**
 * @param listeners The preferred service is first.
 * @param isDescribed Whether the user's files describe the preferred service.
 */
export async function surveyServices(
  context: SurveyContext,
  listeners: readonly Listener[],
  isDescribed: boolean,
): Promise<Survey> {
  const all: Findings[] = [];
  for (const listener of listeners) all.push(await inspect(context, listener));
  const paths: GatewayPaths[] = [];
  const summarize = (): Survey =>
    combine(
      all,
      paths.flatMap(({ forwards }) => forwards),
      isDescribed,
    );
  if (listeners.length === 1) return summarize();
  for (const listener of listeners) paths.push(await findPaths(context, listeners, listener));
  for (const [index, listener] of listeners.entries()) {
    const { forwards, refusedPath: path } = paths[index]!;
    // A gateway may check the credentials before it passes a request on.
    if (path === undefined || (index > 0 && forwards.length === 0)) continue;
    const route = { method: 'get', path, service: listener.address } as const;
    const credentials = await context.logIn(summarize(), route);
    paths[index] = await findPaths(context, listeners, listener, credentials);
  }
  return summarize();
}

function combine(
  all: readonly Findings[],
  forwards: readonly Forward[],
  isDescribed: boolean,
): Survey {
  const located = all.map((findings) => locate(findings, forwards));
  const addresses = located.flatMap(({ routes, api }) =>
    [...routes, ...(api?.operations ?? [])]
      .filter(({ method, path }) => !isInfrastructure({ method, route: path }))
      .map(({ service }) => service),
  );
  const count = (address: string): number => addresses.filter((one) => one === address).length;
  const { address: preferred } = all[0]!;
  const target =
    isDescribed || count(preferred) > 0
      ? preferred
      : all.map(({ address }) => address).sort((one, other) => count(other) - count(one))[0]!;
  const omitTarget = <Route extends PublicRoute>(route: Route): Route =>
    route.service === target ? { ...route, service: undefined } : route;
  const routes = located.flatMap((one) => one.routes).map(omitTarget);
  return {
    target,
    routes: routes.sort(
      (one, other) => Number(one.service !== undefined) - Number(other.service !== undefined),
    ),
    apis: located.flatMap(({ api }) =>
      api === null ? [] : { ...api, operations: api.operations.map(omitTarget) },
    ),
    services: all.map(({ service, address }, index) => {
      const { routes: own, api } = located[index]!;
      const gateways = forwards
        .filter((one) => one.service === address)
        .map(({ gateway }) => gateway);
      return {
        service,
        names: [...own, ...(api?.operations ?? [])].map(omitTarget).map(getRouteName),
        gateways: [...new Set(gateways)],
        isGateway: forwards.some(({ gateway }) => gateway === address),
      };
    }),
    notes: all.flatMap(listNotes),
  };
}

function getRouteName({ method, path, service, template }: PublicRoute): string {
  return getOperationName({ method, route: path, ...template, service });
}

async function inspect({ connect, probe }: SurveyContext, listener: Listener): Promise<Findings> {
  const { address, node } = listener;
  const routes = probe.listRoutes(node);
  const served = await fetchDescription(connect(address), routes);
  const schemas = await findSchemas(connect(address), probe, node);
  return { ...listener, routes, served, schemas };
}

function findPaths(
  { connect, probe, calls, getReceiver }: SurveyContext,
  listeners: readonly Listener[],
  { address, node }: Listener,
  credentials?: SentCredentials,
): Promise<GatewayPaths> {
  const others = listeners.filter((other) => other.address !== address);
  const written = listWrittenPaths(probe.listFiles(node));
  // A gateway may compute its paths from a table of the services, below a common prefix.
  const named = ['', ...written.slice(0, MAX_COMMON_PREFIXES)].flatMap((prefix) =>
    others.map(({ service }) => `${prefix}/${service}`),
  );
  return findForwards(
    { address, session: connect(address), prefixes: [...written, ...named], credentials },
    calls,
    (call) => others.find(({ service }) => service === getReceiver(call))?.address,
  );
}

/** Moves the operations of a service to the addresses and paths at which the clients reach them. */
function locate({ address, routes, served, schemas }: Findings, forwards: readonly Forward[]) {
  const move = <Route extends LiveRoute>(route: Route): Route & PublicRoute => {
    const { address: service, path } = findEntrance(forwards, address, route.path);
    return { ...route, service, path };
  };
  const graphql = schemas.flatMap(({ path, schema }) => {
    if (typeof schema === 'string') return [];
    const entrance = findEntrance(forwards, address, path);
    return listGraphqlRoutes(schema, entrance.path).map((route) => ({
      ...route,
      service: entrance.address,
    }));
  });
  const rest = routes.filter((route) => !schemas.some(({ path }) => path === route.path));
  return {
    routes: [...rest.map(move), ...graphql] as PublicRoute[],
    api:
      typeof served === 'object' && served !== null
        ? { ...served, operations: served.operations.map(move) }
        : null,
  };
}

function listNotes({ address, served, schemas }: Findings): string[] {
  const notes = schemas.flatMap(({ path, schema }) => {
    if (typeof schema === 'string')
      return `${address} did not describe its GraphQL schema at ${path} (${schema}). Allow introspection in its \`env\`, usually with NODE_ENV: 'development', or pass recorded operations with --requests.`;
    const list = (kind: 'query' | 'mutation' | 'subscription'): string[] =>
      schema.listOperations(kind).map(({ name }) => name);
    const hidden = list('query').filter((name) => list('mutation').includes(name));
    return [
      ...(list('subscription').length === 0
        ? []
        : [
            `The GraphQL subscriptions of ${address} are not tested: ${list('subscription').join(', ')}.`,
          ]),
      ...(hidden.length === 0
        ? []
        : [
            `These GraphQL queries of ${address} are not tested, because mutations have the same names: ${hidden.join(', ')}.`,
          ]),
    ];
  });
  return typeof served === 'string'
    ? [`The description that ${address} serves was ignored: ${served}`, ...notes]
    : notes;
}
