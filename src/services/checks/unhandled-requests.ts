// Recognizes a run in which no handler ran, although no request failed.

import { findCommonDoubt, readText } from '../wire/index.ts';
import { isRead, isWrite, stripQuery } from '../activity/request-kinds.ts';
import type { World } from '../../scenario/run/world.ts';
import type { Request, ServiceActivity } from '../activity/service-activity.ts';
import { SERVICE_INVARIANTS } from './service-monitor.ts';
import { describeDoubt } from '../activity/success-rules.ts';

interface Gap {
  readonly reason: string;
  readonly advice: readonly string[];
}

/** RFC 9110, 15.4: these ask the client to repeat its request elsewhere. */
const REPEAT_ELSEWHERE = [301, 307, 308];
/** A handler that has done its work may respond with these too. */
const SEE_OTHER = [302, 303];
const FIX_REDIRECT =
  'Send the request to its new location, add the header or the login that the service expects, or turn the redirect off under `env`.';

/** Returns a gap if services listen, but nothing gave them any work. No client has called them. */
export function findUncalledServices(world: World, activity: ServiceActivity): Gap | null {
  const services = [...activity.services.values()];
  const listener = services.find(({ machine }) => machine.lastPort !== null);
  if (listener === undefined || world.history.length > 0) return null;
  // A service may take its work from a queue, or from a timer whose results an invariant checks.
  const hasOtherWork = activity.setup.hasClients
    ? activity.collectTraffic().otherConnections > 0 || hasSilentConnection(activity)
    : hasOwnChecks(world) || services.some(({ connections }) => connections.length > 0);
  if (hasOtherWork) return null;
  const name = activity.getServiceName(listener.machine.host.id);
  return {
    reason: `${name} listens on a port but received no request, so no handler ran.`,
    advice: [`Send requests from a client, such as \`await http.get('${name}', '/')\`.`],
  };
}

export function hasOwnChecks({ scenario }: World): boolean {
  return scenario.subject.invariants.some(({ name }) =>
    SERVICE_INVARIANTS.every((builtIn) => builtIn.name !== name),
  );
}

/** In some protocols only the server sends data. */
function hasSilentConnection({ clients, services }: ServiceActivity): boolean {
  return [...clients.values()].some(({ connections }) =>
    connections.some(({ isOpen, end }) => isOpen && services.has(end.peer)),
  );
}

/** Returns a gap if the responses, none of which is an error, all come from before the routes. */
export function findUnhandled(activity: ServiceActivity, requests: readonly Request[]): Gap | null {
  const first = requests[0]!;
  if (requests.every(isSentElsewhere) || isDiverted(activity, requests))
    return {
      reason: `every response was a redirect, so no handler ran. ${describeRedirect(first)}`,
      advice: [
        FIX_REDIRECT,
        'If the redirect is the result, let the client also read the page that it leads to.',
      ],
    };
  const stopped = findStoppedRequest(activity, requests);
  if (stopped !== null)
    return {
      reason: `the requests were redirected to one page that never changed, so no handler ran. ${describeRedirect(stopped)}`,
      advice: [FIX_REDIRECT],
    };
  const doubt = findCommonDoubt(requests);
  if (doubt !== null)
    return {
      reason: 'every read and write got the same response, without any data.',
      advice: [describeDoubt(activity.getResponder(first.peer), doubt)],
    };
  const page = readPage(first);
  if (
    countDistinctRoutes(requests) === 1 ||
    page === null ||
    requests.some((other) => readPage(other) !== page)
  )
    return null;
  return {
    reason:
      'every request got the same HTML page, whatever its method and path, so no handler ran.',
    advice: ['Check the paths of the requests: the service may send this page for unknown ones.'],
  };
}

/** A client that follows a redirect may turn a write into a read, which then succeeds. */
export function findRedirectedWrites(writes: readonly Request[]): Gap | null {
  if (!writes.every(isSentElsewhere)) return null;
  return {
    reason: `every write was redirected, so no handler of a write ran. ${describeRedirect(writes[0]!)}`,
    advice: [FIX_REDIRECT],
  };
}

function describeRedirect({ method, path, status, response }: Request): string {
  return `${method} ${stripQuery(path)} got ${status!} to ${stripQuery(response!.headers['location']!)}.`;
}

/** Returns the URLs of a request and of its redirect, or null if it was not redirected. */
function readRedirect({ path, status, request, response }: Request): [from: URL, to: URL] | null {
  const location = response?.headers['location'];
  if (location === undefined || ![...REPEAT_ELSEWHERE, ...SEE_OTHER].includes(status!)) return null;
  const from = `http://${request?.headers['host'] ?? 'service'}${path}`;
  return URL.canParse(location, from) ? [new URL(from), new URL(location, from)] : null;
}

/** Whether the response only asks for the same request at another URL. */
function isSentElsewhere(request: Request): boolean {
  const [from, to] = readRedirect(request) ?? [];
  if (from === undefined || to === undefined) return false;
  // For a read, the redirect may be the result, as with a short link.
  if (
    request.method !== 'GET' &&
    request.method !== 'HEAD' &&
    REPEAT_ELSEWHERE.includes(request.status!)
  )
    return true;
  const normalize = ({ pathname }: URL): string => pathname.replace(/\/$/, '').toLowerCase();
  return (
    normalize(from) === normalize(to) &&
    (from.origin !== to.origin || REPEAT_ELSEWHERE.includes(request.status!))
  );
}

/** Whether all requests were redirected to one place, and no service called anything for them. */
function isDiverted(activity: ServiceActivity, requests: readonly Request[]): boolean {
  const places = requests.map((request) => {
    const [from, to] = readRedirect(request) ?? [];
    if (from === undefined || to === undefined) return null;
    // `/en/orders` for `/orders` and `/en/carts` for `/carts` are one rule.
    const isPrefixed = from.pathname !== '/' && to.pathname.endsWith(from.pathname);
    return to.origin + (isPrefixed ? to.pathname.slice(0, -from.pathname.length) : to.pathname);
  });
  return places.every((place) => place !== null && place === places[0]) && !hasMadeCalls(activity);
}

/**
 * Recognizes a login page, whatever its name, if the client follows redirects. Reads lead to it too,
 * which the result of a form does not explain, and no request has any visible effect.
 * @returns The first write, or without writes the first read, if all of them were stopped there.
 */
function findStoppedRequest(
  activity: ServiceActivity,
  requests: readonly Request[],
): Request | null {
  const getTarget = (request: Request): string | undefined => readRedirect(request)?.[1].pathname;
  const target = requests.map(getTarget).find((path) => path !== undefined);
  if (target === undefined || hasMadeCalls(activity)) return null;
  const redirected = requests.filter((request) => getTarget(request) === target);
  if (!redirected.some(isRead) || countDistinctRoutes(redirected) === 1) return null;
  const visits = requests.filter(
    (request) => isRead(request) && stripQuery(request.path) === target,
  );
  const versions = new Set(visits.map(({ response }) => readText(response!)));
  if (visits.length < redirected.length || versions.size > 1) return null;
  const writes = requests.filter(isWrite);
  const tests =
    writes.length > 0 ? writes : requests.filter((request) => !visits.includes(request));
  return tests.length > 0 && tests.every((test) => redirected.includes(test)) ? tests[0]! : null;
}

function hasMadeCalls({ services, simulation }: ServiceActivity): boolean {
  return [...services.values()].some(({ connections }) =>
    connections.some(({ sentUs }) => sentUs > simulation.originUs),
  );
}

function countDistinctRoutes(requests: readonly Request[]): number {
  return new Set(requests.map(({ method, path }) => `${method} ${stripQuery(path)}`)).size;
}

/** Express sends any string as HTML, so the type alone does not make a page. @standard RFC 2854 */
function readPage({ response }: Request): string | null {
  if (response?.headers['content-type']?.startsWith('text/html') !== true) return null;
  const text = readText(response);
  return /^\s*</.test(text) ? text : null;
}
