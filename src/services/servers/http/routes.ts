/** The response of an HTTP stub. */
export interface HttpAnswer {
  /** HTTP status code. Defaults to 200. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** A string is sent as plain text, and any other value as JSON. */
  readonly body?: unknown;
}

/** The request that a route handler of an HTTP stub receives. */
export interface HttpRequest {
  readonly method: string;
  /** The path without the query string. */
  readonly path: string;
  /** Values of the route's `:name` parameters. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  /** Request headers, with lower-case names. */
  readonly headers: Readonly<Record<string, string>>;
  /** Parsed JSON or form fields, depending on `content-type`. Otherwise the body as text. */
  readonly body: unknown;
}

/**
 * The routes of an HTTP stub, by method and path, such as `'GET /users/:id'`. Each value is a
 * response, or a function that returns one. `*` stands for any method, for a path segment, or at the
 * end for the rest of the path. The route `'*'` matches every other request.
 */
export type HttpRoutes = Readonly<
  Record<string, HttpAnswer | ((request: HttpRequest) => HttpAnswer)>
>;

/** Matches a route key such as `GET /users/:id`, `* /v1/*` or `*`. */
export const ROUTE: RegExp = /^(\*|([A-Z]+|\*) \/\S*)$/;

/**
 * Returns the first matching route and the values of its parameters, or null. Routes with a wildcard
 * are tried last, and `*` after those.
 */
export function matchRoute(
  routes: readonly string[],
  method: string,
  path: string,
): { readonly route: string; readonly params: Readonly<Record<string, string>> } | null {
  const parts = path.split('/');
  for (const route of routes.toSorted((one, other) => rankRoute(one) - rankRoute(other))) {
    const [routeMethod, pattern = '/*'] = route.split(' ');
    const segments = pattern.split('/');
    const hasRest = segments.at(-1) === '*';
    const fits =
      (hasRest ? parts.length >= segments.length : parts.length === segments.length) &&
      segments.every((segment, i) => matchesSegment(segment, parts[i]!));
    if ((routeMethod !== method && routeMethod !== '*') || !fits) continue;
    const params = segments.flatMap((segment, i) =>
      segment.startsWith(':') ? [[segment.slice(1), decodeURIComponent(parts[i]!)]] : [],
    );
    return { route, params: Object.fromEntries(params) as Record<string, string> };
  }
  return null;
}

function rankRoute(route: string): number {
  return route === '*' ? 2 : Number(route.includes('*'));
}

function matchesSegment(segment: string, part: string): boolean {
  return segment === part || segment === '*' || (segment.startsWith(':') && part !== '');
}

/** A request that an HTTP stub received, with its outcome. */
export interface HttpRecord extends HttpRequest {
  /** The matching route, or null if no route matched. */
  readonly route: string | null;
  /** Time of handling in ms since the Unix epoch, on the stub's clock. */
  readonly atMs: number;
  /** Index of the simulation event in which the request was handled. */
  readonly event: number;
  readonly status: number;
  /**
   * `refused` means that the stub returned an error without running the handler. `answer lost`
   * means that the handler ran but the client received no response.
   */
  readonly outcome: 'answered' | 'refused' | 'answer lost';
  /** Returns true if the client has read the response. */
  readonly isHeard?: () => boolean;
  /** Whether the option `safeToRepeat` covers the request. */
  readonly isSafeToRepeat?: boolean;
}
