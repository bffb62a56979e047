// The outcomes of the requests to each route, as data that a campaign can add up.

import { compareText } from '../../util/index.ts';

export const NO_RESPONSE = 'no response';
/** The service still had the request when the client gave up or the run ended. */
export const PENDING = 'pending';

/** More names than this in one place of a path are taken for identifiers, such as short links. */
const MAX_SIBLINGS = 30;
const ANY_NAME = ':name';
/** @own The labels of outcomes, with the status codes of gRPC */
const TRANSIENT =
  /^(?:no response|408|429|5\d\d|2\d\d error body|gRPC (?:CANCELLED|UNKNOWN|DEADLINE_EXCEEDED|RESOURCE_EXHAUSTED|INTERNAL|UNAVAILABLE))$/;
const INTERRUPTED: readonly string[] = [PENDING, NO_RESPONSE, '502', '504'];

/** The requests to one service that have the same method and path, apart from identifiers. */
export interface RouteCount {
  readonly service: string;
  /** `GET /orders/*`. A GraphQL field or a JSON-RPC method follows the path. */
  readonly route: string;
  readonly succeeded: number;
  /** The number of requests by outcome: `201`, `200 error body`, `gRPC NOT_FOUND`, `no response`. */
  readonly statuses: Readonly<Record<string, number>>;
  /** The number of runs in which a request failed, unless the simulation expects that. */
  readonly failedRuns: number;
  /** The first of those runs, with the likely fix. */
  readonly example?: { readonly seed: string; readonly advice: string };
}

/** Adds up the counts of each route. The result depends on neither their order nor their grouping. */
export function mergeRoutes(counts: readonly RouteCount[]): RouteCount[] {
  const sums = new Map<string, RouteCount>();
  for (const count of collapseNames(counts)) {
    const key = `${count.service} ${count.route}`;
    const sum = sums.get(key);
    sums.set(key, sum === undefined ? count : addCounts(sum, count));
  }
  return [...sums.keys()].sort(compareText).map((key) => sums.get(key)!);
}

function collapseNames(counts: readonly RouteCount[]): RouteCount[] {
  const paths = counts.map(({ service, route }) => {
    const [method, path = '', field] = route.split(' ');
    return { service, method: method!, segments: path.split('/'), field };
  });
  for (let depth = 1; paths.some(({ segments }) => depth < segments.length); depth += 1) {
    const deep = paths.filter(({ segments }) => depth < segments.length);
    const parents = deep.map(({ service, method, segments }) =>
      [service, method, ...segments.slice(0, depth)].join('/'),
    );
    const siblings = new Map(parents.map((parent) => [parent, new Set<string>()]));
    for (const [index, { segments }] of deep.entries())
      siblings.get(parents[index]!)!.add(segments[depth]!);
    for (const [index, { segments }] of deep.entries()) {
      const names = siblings.get(parents[index]!)!;
      if (names.size > MAX_SIBLINGS || names.has(ANY_NAME)) segments[depth] = ANY_NAME;
    }
  }
  return paths.map(({ method, segments, field }, index) => ({
    ...counts[index]!,
    route: [method, segments.join('/'), field ?? []].flat().join(' '),
  }));
}

function addCounts(a: RouteCount, b: RouteCount): RouteCount {
  const names = Object.keys({ ...a.statuses, ...b.statuses }).sort(compareText);
  const [example] = [a.example ?? [], b.example ?? []]
    .flat()
    .sort(
      (x, y) =>
        x.seed.length - y.seed.length ||
        compareText(x.seed, y.seed) ||
        compareText(x.advice, y.advice),
    );
  return {
    service: a.service,
    route: a.route,
    succeeded: a.succeeded + b.succeeded,
    statuses: Object.fromEntries(
      names.map((name) => [name, (a.statuses[name] ?? 0) + (b.statuses[name] ?? 0)]),
    ),
    failedRuns: a.failedRuns + b.failedRuns,
    ...(example !== undefined && { example }),
  };
}

/** Lists the routes on which no request succeeded. */
export function listUnsuccessful(counts: readonly RouteCount[]): RouteCount[] {
  // A request that was never sent has no body, so its route lacks the GraphQL field.
  const isUnsentPart = ({ route, statuses }: RouteCount): boolean =>
    Object.keys(statuses).every((status) => status === NO_RESPONSE) &&
    counts.some((other) => other.route.startsWith(`${route} `));
  return counts.filter((count) => count.succeeded === 0 && !isUnsentPart(count));
}

/**
 * Lists the routes that failed and never succeeded, apart from long polls that saw no event.
 * @param minRuns Faults can explain missing responses and server errors in fewer runs than this.
 */
export function listFailingRoutes(counts: readonly RouteCount[], minRuns: number): RouteCount[] {
  return listUnsuccessful(counts).filter(({ statuses, failedRuns }) => {
    const names = Object.keys(statuses);
    if (PENDING in statuses && names.every((name) => INTERRUPTED.includes(name))) return false;
    return failedRuns >= (names.some((name) => TRANSIENT.test(name)) ? minRuns : 1);
  });
}

/** Lists the entries of `skippedRoutes` that no client called. */
export function listUncalledRoutes(
  skippedRoutes: readonly string[] | undefined,
  counts: readonly RouteCount[],
): string[] {
  // A fixed path such as `/users/me` is another route than `/users/:id`.
  const toShape = (route: string): string =>
    route.replaceAll(/\/:[^/ ]*/g, '/*').replace(/\/(?= |$)/, '');
  // An entry without a GraphQL field stands for the whole path.
  const called = new Set(
    counts.flatMap(({ route }) => [route, route.split(' ', 2).join(' ')]).map(toShape),
  );
  return (skippedRoutes ?? []).filter((route) => !called.has(toShape(route)));
}

/** Returns `201: 28, 503: 3, no response: 1`. */
export function formatStatuses({ statuses }: RouteCount): string {
  return Object.keys(statuses)
    .sort(compareText)
    .map((status) => `${status}: ${statuses[status]!}`)
    .join(', ');
}

/** Returns `POST /orders never succeeded (422: 8)`. */
export function describeFailingRoutes(counts: readonly RouteCount[]): string {
  return counts
    .map((count) => `${count.route} never succeeded (${formatStatuses(count)})`)
    .join('; ');
}

/** Returns the fields that the JSON output has. */
export function serializeRoute({ service, route, succeeded, statuses }: RouteCount): object {
  return { service, route, succeeded, statuses };
}

/** Returns the sentence that tells the user how to declare these routes and services. */
export function adviseOnDeclaring(entries: readonly string[]): string {
  const list = [...new Set(entries)].map((entry) => `'${entry}'`).join(', ');
  return `If this is intended, add \`expectedFailures: [${list}]\` to the simulation.`;
}
