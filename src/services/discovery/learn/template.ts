// A request whose values are computed when it is sent. The learner computes them from its own
// responses, and the generated client prints each as an expression.

import { Reference, UniqueText, type Method } from '../../project/index.ts';
import type { Place } from '../probe/observations.ts';

export type Key = string | number;
/** The position of a field in a request: `['body', 'user', 'email']`. */
export type Address = readonly [Place, ...Key[]];
type Fields = Readonly<Record<string, unknown>>;

export interface Template {
  readonly method: Method;
  /** The path, with parameters such as `{id}`. */
  readonly route: string;
  readonly path: Fields;
  readonly query: Fields;
  readonly header: Fields;
  /** Undefined if the request has no body. */
  readonly body: unknown;
  /** The service that receives it, with a port if it has several. Absent for the clients' main one. */
  readonly service?: string | undefined;
  /**
   * Present for an operation that shares its path with others. `method` and `route` are then those
   * of an equivalent REST operation, so a query is a `get`. {@link toHttp} returns the real request.
   */
  readonly rpc?: Rpc;
}

export interface Rpc {
  /** The GraphQL field or the JSON-RPC method. */
  readonly name: string;
  readonly method: Method;
  readonly route: string;
  /**
   * The body without `variables`, which are the template's `query` for a `get`, and otherwise its
   * `body`. Null if the template has the whole request, as for a batch.
   */
  readonly envelope: Fields | null;
}

/** A value that differs in each request. */
export class Fresh {
  readonly kind: 'uuid' | 'number';

  constructor(kind: Fresh['kind']) {
    this.kind = kind;
  }
}

/** A variable of the project's environment file, which the client reads instead of copying it. */
export class Variable {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** A value in the result of the user's `setup`. */
export class Given {
  readonly path: readonly Key[];

  constructor(path: Given['path']) {
    this.path = path;
  }
}

/** A value after fixed text, as in `Bearer <token>`. */
export class Prefixed {
  readonly prefix: string;
  readonly value: Reference | Variable | Given;

  constructor(prefix: string, value: Prefixed['value']) {
    this.prefix = prefix;
    this.value = value;
  }
}

export interface Field {
  readonly address: Address;
  /** The last key that is not an index. */
  readonly name: string;
  readonly value: unknown;
}

const PLACES: readonly Place[] = ['path', 'query', 'header', 'body'];

/** Returns `POST /orders`, which identifies an operation. */
export function formatOperation(method: Method, route: string): string {
  return `${method.toUpperCase()} ${route}`;
}

/** Returns `POST /orders`, `POST /graphql addItem`, or `POST /orders (shop)` for another service. */
export function getOperationName(
  template: Pick<Template, 'method' | 'route' | 'service' | 'rpc'>,
): string {
  const { service, rpc } = template;
  const { method, route } = rpc ?? template;
  return [
    formatOperation(method, route.replaceAll(/\s/g, '%20')),
    ...(rpc === undefined ? [] : [rpc.name]),
    ...(service === undefined ? [] : [`(${service})`]),
  ].join(' ');
}

/** Returns the entry of `skippedRoutes` for the name of an operation. */
export function toSkippedRoute(name: string): string {
  return name.replace(/ \(\S+\)$/, '').replaceAll(/[^/ ]*\{([^}]*)\}[^/ ]*/g, ':$1');
}

/** Returns the request that is sent for a template. */
export function toHttp({ rpc, ...template }: Template): Template {
  if (rpc === undefined) return template;
  const { method, route, envelope } = rpc;
  if (envelope === null) return { ...template, method, route };
  const variables = template.method === 'get' ? template.query : template.body;
  const hasVariables = !isPlainObject(variables) || Object.keys(variables).length > 0;
  const body = { ...envelope, ...(hasVariables && { variables }) };
  return { ...template, method, route, query: {}, body };
}

export function isPlainObject(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null) return false;
  return [null, Object.prototype].includes(Object.getPrototypeOf(value) as object | null);
}

export function listChildren(value: unknown): (readonly [Key, unknown])[] {
  if (Array.isArray(value)) return [...(value as unknown[]).entries()];
  return isPlainObject(value) ? Object.entries(value) : [];
}

export function mapLeaves(value: unknown, convert: (leaf: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapLeaves(item, convert));
  if (!isPlainObject(value)) return convert(value);
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, mapLeaves(item, convert)]),
  );
}

export function mapTemplate(template: Template, convert: (leaf: unknown) => unknown): Template {
  const parts = PLACES.map((place) => [place, mapLeaves(template[place], convert)] as const);
  return { ...template, ...Object.fromEntries(parts) };
}

export function getName(address: readonly Key[]): string {
  return address.findLast((key) => typeof key === 'string') ?? '';
}

/** Lists every field of a request. An object or array comes before its own fields. */
export function listFields(template: Partial<Template>): Field[] {
  const visit = (parent: unknown, at: Address): Field[] =>
    listChildren(parent).flatMap(([key, value]) => {
      const address: Address = [...at, key];
      return [{ address, name: getName(address), value }, ...visit(value, address)];
    });
  return PLACES.flatMap((place) => visit(template[place], [place]));
}

export function listReferences(template: Partial<Template>): Reference[] {
  return listFields(template)
    .map(({ value }) => (value instanceof Prefixed ? value.value : value))
    .filter((value) => value instanceof Reference);
}

/** A negative index counts from the end of a list. */
export function getAt(root: unknown, keys: readonly Key[]): unknown {
  return keys.reduce<unknown>((parent, key) => {
    if (Array.isArray(parent) && typeof key === 'number') return parent.at(key);
    const has = typeof parent === 'object' && parent !== null && Object.hasOwn(parent, key);
    return has ? Reflect.get(parent, key) : undefined;
  }, root);
}

/** Returns a copy with the field replaced. `undefined` removes it. */
export function withField(template: Template, address: Address, value: unknown): Template {
  return withValue(template, address, value) as Template;
}

function withValue(parent: unknown, [key, ...rest]: readonly Key[], value: unknown): unknown {
  if (key === undefined) return value;
  const child = withValue(getAt(parent, [key]), rest, value);
  if (typeof key === 'number') {
    const items: readonly unknown[] = Array.isArray(parent) ? parent : [];
    return items.toSpliced(key, 1, ...(child === undefined ? [] : [child]));
  }
  const entries = Object.entries({ ...(isPlainObject(parent) && parent), [key]: child });
  return Object.fromEntries(entries.filter(([, item]) => item !== undefined));
}

/** Replaces each {@link UniqueText} with the text that it has for this number. */
export function fixUniqueText(template: Template, number: number): Template {
  return mapTemplate(template, (leaf) =>
    leaf instanceof UniqueText ? `${leaf.prefix}${number}${leaf.suffix}` : leaf,
  );
}

export function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return true;
  return isPlainObject(value) && Object.values(value).every(isEmpty);
}
