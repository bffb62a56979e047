// Merges what the framework, the descriptions and the recorded requests say about each operation.

import {
  guessValue,
  JSON_TYPE,
  Reference,
  type Api,
  type Method,
  type Operation,
} from '../project/index.ts';
import { toRecordedTemplate } from './graphql/operations.ts';
import {
  formatOperation,
  getOperationName,
  mapTemplate,
  type Rpc,
  type Template,
} from './learn/template.ts';
import type { LiveRoute, Place, SchemaUse } from './probe/observations.ts';

/** An operation, and the first request to try for it. */
export interface Endpoint {
  /** `POST /orders` */
  readonly name: string;
  readonly method: Method;
  readonly route: string;
  readonly template: Template;
  readonly schemas: readonly SchemaUse[];
  readonly description: Operation | null;
}

/** A route, as the clients reach it. */
export interface PublicRoute extends LiveRoute {
  /** Absent for the clients' main service. */
  readonly service?: string | undefined;
  readonly rpc?: Pick<Rpc, 'name'>;
  /** The first request for a field of a GraphQL schema. */
  readonly template?: Template;
}

/** Samples are computed on first use, because an API may have thousands of operations. */
export function listEndpoints(routes: readonly PublicRoute[], apis: readonly Api[]): Endpoint[] {
  const newNames = new Map<string, string>();
  const endpoints = new Map<string, Endpoint>();
  const add = (route: PublicRoute, description: Operation | null): void => {
    const key = getKey(route);
    const endpoint = endpoints.get(key) ?? createEndpoint(route, description, newNames);
    endpoints.set(key, endpoint);
    if (description === null) return;
    const { method, path, rpc } = description;
    newNames.set([formatOperation(method, path), rpc?.name ?? []].flat().join(' '), endpoint.name);
  };
  const live = new Map(routes.toReversed().map((route) => [getKey(route), route]));
  const shared = new Set<PublicRoute>();
  for (const { operations } of apis) {
    const matches = operations.map((one) => live.get(getKey(one)) ?? findRoute(routes, one));
    for (const [index, operation] of operations.entries()) {
      const route = matches[index] ?? operation;
      // The parameter of `/trpc/{procedure}` selects an operation, and not an item.
      const isShared =
        !operation.path.includes('{') &&
        route.path.includes('{') &&
        matches.indexOf(route) !== matches.lastIndexOf(route);
      if (isShared) shared.add(route);
      add(isShared ? { service: matches[index]!.service, ...operation } : route, operation);
    }
  }
  for (const route of routes) if (!shared.has(route)) add(route, null);
  return [...endpoints.values()];
}

/** @param newNames The name of the endpoint for each operation that a {@link Reference} names. */
function createEndpoint(
  live: PublicRoute,
  description: Operation | null,
  newNames: ReadonlyMap<string, string>,
): Endpoint {
  const { service } = live;
  const recorded = description?.rpc;
  const rpcTemplate =
    recorded === undefined
      ? live.template
      : toRecordedTemplate(createTemplate(live, description), recorded, live.template);
  const { method, route } = rpcTemplate ?? { method: live.method, route: live.path };
  let template: Template | undefined;
  return {
    name: getOperationName({ ...rpcTemplate, method, route, service }),
    method,
    route,
    description,
    // A recording chooses its own names for the variables.
    schemas: Object.entries((recorded === undefined && live.schemas) || {}).map(
      ([place, schema]) => ({
        place: place as Place,
        path: [],
        schema,
      }),
    ),
    get template() {
      return (template ??= mapTemplate(
        { ...(rpcTemplate ?? createTemplate(live, description)), service },
        (leaf) =>
          leaf instanceof Reference
            ? new Reference(newNames.get(leaf.operation) ?? leaf.operation, leaf.path)
            : leaf,
      ));
    },
  };
}

function getKey(route: PublicRoute): string {
  return [getShape(route), route.rpc?.name, route.service].join(' ');
}

function getShape({ method, path }: LiveRoute): string {
  return `${method} ${path.replaceAll(/\{[^}]*\}/g, '{}').replace(/\/$/, '')}`;
}

const listSegments = (path: string): string[] => path.split('/').filter((one) => one !== '');

/** A description may lack the prefix of a route, and a recording has values for its parameters. */
function findRoute(
  routes: readonly PublicRoute[],
  operation: PublicRoute,
): PublicRoute | undefined {
  const { method, path, service, rpc } = operation;
  const wanted = listSegments(path);
  const candidates = routes.filter(
    (route) =>
      route.method === method &&
      route.rpc?.name === rpc?.name &&
      (service === undefined || route.service === service),
  );
  const shape = getShape(operation);
  const hasValues = (route: LiveRoute): boolean => {
    const segments = listSegments(route.path);
    return (
      segments.length === wanted.length &&
      segments.every((one, at) => one === wanted[at] || one.includes('{'))
    );
  };
  const hasPrefix = (route: LiveRoute): boolean => {
    const prefix = listSegments(route.path).slice(0, -wanted.length);
    return (
      prefix.length > 0 &&
      getShape(route).endsWith(shape.slice(method.length + 1)) &&
      !prefix.join().includes('{')
    );
  };
  return (
    candidates.find((route) => getShape(route) === shape) ??
    candidates.find(hasValues) ??
    candidates.find(hasPrefix)
  );
}

function createTemplate(
  { method, path: route }: LiveRoute,
  description: Operation | null,
): Template {
  const { parameters = [], body = null } = description ?? {};
  const collect = (wanted: string): Record<string, unknown> =>
    Object.fromEntries(
      parameters.filter(({ place }) => place === wanted).map(({ name, value }) => [name, value]),
    );
  const described = listSegments(description?.path ?? route).reverse();
  const path = listSegments(route)
    .reverse()
    .flatMap((segment, fromEnd) =>
      [...segment.matchAll(/\{([^}]*)\}/g)].map(([, name = '']) => {
        const other = described[fromEnd] ?? segment;
        const given = other.includes('{') ? collect('path')[/\{([^}]*)/.exec(other)![1]!] : other;
        return [
          name,
          given ?? (/^(\w*name|\w*slug)$/i.test(name) ? 'example' : guessValue('id')),
        ] as const;
      }),
    );
  const known = body === 'unknown' ? null : body;
  const headers = Object.entries(collect('header')).map(
    ([name, value]) => [name.toLowerCase(), value] as const,
  );
  if (known !== null && known.type !== JSON_TYPE) headers.push(['content-type', known.type]);
  return {
    method,
    route,
    path: Object.fromEntries(path.reverse()),
    query: collect('query'),
    header: Object.fromEntries(headers.filter(([name]) => name !== 'authorization')),
    body: known?.value ?? (method === 'get' || method === 'delete' ? undefined : {}),
  };
}
