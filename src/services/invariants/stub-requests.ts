import {
  dropRepeats,
  findEndpoint,
  findIdempotencyKey,
  isSideEffect,
  type HttpRecord,
  matchRoute,
  ROUTE,
  type StubEndpoint,
} from '../servers/index.ts';
import type { SimulatedTcp } from '../../sim/index.ts';
import { checkKeys, describeValue } from '../../util/index.ts';
import type { EffectOptions, InvariantContext, StubRequest } from '../spec/invariant-options.ts';

/** Creates the functions through which an invariant sees what the stubs received. */
export function createStubReaders(
  tcp: SimulatedTcp,
  onMissing: (message: string) => void,
): Pick<InvariantContext, 'requests' | 'effects'> {
  const requests = (name: string, route?: string): HttpRecord[] => {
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
    effects: (name, route, options) =>
      selectEffects(findStub(tcp, name), requests(name, route), route, options),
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
  stub: StubEndpoint,
  requests: readonly HttpRecord[],
  route = '*',
  options: EffectOptions = {},
): StubRequest[] {
  checkKeys('effects()', options, { key: true });
  // Asking for the effects of one route declares that it has some, whatever its method.
  const isDeclared = !route.includes('*');
  const effects = requests.filter((one) => isSideEffect(one) || (isDeclared && one.status < 400));
  return dropRepeats(effects, (one) => findIdempotencyKey(one, options.key ?? stub.idempotencyKey));
}
