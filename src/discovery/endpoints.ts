// Merges what the framework, the descriptions and the recorded requests say about each operation.

import {
  guessValue,
  JSON_TYPE,
  Reference,
  type Api,
  type Method,
  type Operation,
} from '../project/index.ts';
import { formatOperation, mapTemplate, type Template } from './learn/template.ts';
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

/** Samples are computed on first use, because an API may have thousands of operations. */
export function listEndpoints(routes: readonly LiveRoute[], apis: readonly Api[]): Endpoint[] {
  const live = new Map(routes.map((route) => [getShape(route), route]));
  const newNames = new Map<string, string>();
  const endpoints = new Map<string, Endpoint>();
  const add = (route: LiveRoute, description: Operation | null): void => {
    const name = endpoints.get(getShape(route))?.name ?? formatOperation(route.method, route.path);
    if (description !== null)
      newNames.set(formatOperation(description.method, description.path), name);
    if (endpoints.has(getShape(route))) return;
    let template: Template | undefined;
    endpoints.set(getShape(route), {
      name,
      method: route.method,
      route: route.path,
      description,
      schemas: Object.entries(route.schemas ?? {}).map(([place, schema]) => ({
        place: place as Place,
        path: [],
        schema,
      })),
      get template() {
        return (template ??= mapTemplate(createTemplate(route, description), (leaf) =>
          leaf instanceof Reference
            ? new Reference(newNames.get(leaf.operation) ?? leaf.operation, leaf.path)
            : leaf,
        ));
      },
    });
  };
  for (const operation of apis.flatMap(({ operations }) => operations))
    add(live.get(getShape(operation)) ?? findRoute(routes, operation) ?? operation, operation);
  for (const route of routes) add(route, null);
  return [...endpoints.values()];
}

function getShape({ method, path }: LiveRoute): string {
  return `${method} ${path.replaceAll(/\{[^}]*\}/g, '{}').replace(/\/$/, '')}`;
}

const listSegments = (path: string): string[] => path.split('/').filter((one) => one !== '');

/** A description may lack the prefix of a route, and a recording has values for its parameters. */
function findRoute(
  routes: readonly LiveRoute[],
  { method, path }: Operation,
): LiveRoute | undefined {
  const wanted = listSegments(path);
  const find = (allowsPrefix: boolean): LiveRoute | undefined =>
    routes.find((route) => {
      if (route.method !== method) return false;
      const segments = listSegments(route.path);
      const offset = segments.length - wanted.length;
      if (allowsPrefix)
        return (
          offset > 0 &&
          getShape(route).endsWith(getShape({ method, path }).slice(method.length + 1)) &&
          wanted.length > 0 &&
          !segments.slice(0, offset).join().includes('{')
        );
      return offset === 0 && segments.every((one, at) => one === wanted[at] || one.includes('{'));
    });
  return find(false) ?? find(true);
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
