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
 * response, or a function that returns one.
 */
export type HttpRoutes = Readonly<
  Record<string, HttpAnswer | ((request: HttpRequest) => HttpAnswer)>
>;

/** Matches a route key such as `GET /users/:id`. */
export const ROUTE: RegExp = /^[A-Z]+ \/\S*$/;

/** Returns the first matching route and the values of its parameters, or null. */
export function matchRoute(
  routes: HttpRoutes,
  method: string,
  path: string,
): { readonly route: string; readonly params: Readonly<Record<string, string>> } | null {
  for (const route of Object.keys(routes)) {
    const [routeMethod, pattern = ''] = route.split(' ');
    const [segments, parts] = [pattern.split('/'), path.split('/')];
    const fits = segments.every(
      (segment, i) => segment === parts[i] || matchesParameter(segment, parts[i]),
    );
    if (routeMethod !== method || segments.length !== parts.length || !fits) continue;
    const params = segments.flatMap((segment, i) =>
      segment.startsWith(':') ? [[segment.slice(1), decodeURIComponent(parts[i]!)]] : [],
    );
    return { route, params: Object.fromEntries(params) as Record<string, string> };
  }
  return null;
}

function matchesParameter(segment: string, part: string | undefined): boolean {
  return segment.startsWith(':') && part !== undefined && part !== '';
}
