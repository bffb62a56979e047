import {
  findEndpoint,
  matchRoute,
  ROUTE,
  type StubEndpoint,
} from '../../../services/servers/index.ts';
import type { SimulatedTcp } from '../../../sim/index.ts';
import { checkKeys, describeValue } from '../../../util/index.ts';
import { canonicalJson } from '../../../history/index.ts';
import type { EffectOptions, InvariantContext, StubRequest } from '../../spec/invariant-options.ts';

const IDEMPOTENCY_HEADERS = ['idempotency-key', 'x-idempotency-key'];

/** Creates the functions through which an invariant sees what the stubs received. */
export function createStubReaders(
  tcp: SimulatedTcp,
  onMissing: (message: string) => void,
): Pick<InvariantContext, 'requests' | 'effects'> {
  const requests = (name: string, route?: string): StubRequest[] => {
    const stub = findStub(tcp, name);
    if (route === undefined) return [...stub.requests];
    checkRoute(route);
    const found = stub.requests.filter(({ method, path }) => matchRoute([route], method, path));
    if (route === '*') return found;
    if (stub.routes.includes(route)) return found.filter((request) => request.route === route);
    if (found.length > 0) return found;
    const [method = '', path = ''] = route.split(' ');
    if (!route.includes('*') && matchRoute(stub.routes, method, path) === null)
      throw new TypeError(`${name} has no route ${route}. Use one of: ${stub.routes.join(', ')}`);
    onMissing(`${name} received no ${route}, and does not list that route`);
    return found;
  };
  return {
    requests,
    effects: (name, route, options) => selectEffects(requests(name, route), options),
  };
}

/** @throws TypeError */
export function checkRoute(route: unknown): void {
  if (typeof route !== 'string' || !ROUTE.test(route) || route.includes('?'))
    throw new TypeError(
      `expected a method and a path, such as 'POST /orders/:id', got ${describeValue(route)}`,
    );
}

function findStub(tcp: SimulatedTcp, name: unknown): StubEndpoint {
  const stubs = tcp.simulation.hosts.filter((host) => findEndpoint(host)?.kind === 'http');
  const [host, other] = tcp.hostTable.findNodes(String(name)).filter((one) => stubs.includes(one));
  if (host !== undefined && other === undefined) return findEndpoint(host) as StubEndpoint;
  const names = stubs.map((one) => one.name).join(', ');
  const fix = names === '' ? 'The simulation has none' : `Use one of: ${names}`;
  throw new TypeError(`${describeValue(name)} is not an http() stub. ${fix}`);
}

function selectEffects(
  requests: readonly StubRequest[],
  options: EffectOptions = {},
): StubRequest[] {
  checkKeys('effects()', options, { key: true });
  const { key } = options;
  const headers = typeof key === 'string' ? [key.toLowerCase()] : IDEMPOTENCY_HEADERS;
  const findKey = (request: StubRequest): unknown =>
    typeof key === 'function'
      ? key(request)
      : headers.map((name) => request.headers[name]).find((value) => value !== undefined);
  const seen = new Set<string>();
  return requests.filter((request) => {
    if (request.status >= 400) return false;
    const value = findKey(request);
    if (value === undefined || value === null || value === '') return true;
    const scoped = `${request.method} ${request.path} ${canonicalJson(value)}`;
    return !seen.has(scoped) && seen.add(scoped).has(scoped);
  });
}
