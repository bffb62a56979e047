/** The response of an HTTP stub. */
export interface HttpAnswer {
  /** Default: 200. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** A text as it is; anything else as JSON. */
  readonly body?: unknown;
}

/** The request that a route handler of an HTTP stub receives. */
export interface HttpRequest {
  readonly method: string;
  /** Without its query. */
  readonly path: string;
  /** What stands in the places of `:name` in the route. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  /** By names in small letters. */
  readonly headers: Readonly<Record<string, string>>;
  /** JSON as data where the request says that it is JSON, a form as its fields, else the text. */
  readonly body: unknown;
}

/**
 * The routes of an HTTP stub, by method and path, such as `'GET /users/:id'`. Each value is a
 * response, or a function that returns one.
 */
export type HttpRoutes = Readonly<
  Record<string, HttpAnswer | ((request: HttpRequest) => HttpAnswer)>
>;

/** `GET /users/:id` */
export const ROUTE: RegExp = /^[A-Z]+ \/\S*$/;

/** The first route that the request fits, with what stands in its places. */
export function routeOf(
  routes: HttpRoutes,
  method: string,
  path: string,
): { readonly route: string; readonly params: Readonly<Record<string, string>> } | null {
  for (const route of Object.keys(routes)) {
    const [verb, pattern = ''] = route.split(' ');
    const [places, parts] = [pattern.split('/'), path.split('/')];
    const fits = places.every((place, at) => place === parts[at] || isFilled(place, parts[at]));
    if (verb !== method || places.length !== parts.length || !fits) continue;
    const params = places.flatMap((place, at) =>
      place.startsWith(':') ? [[place.slice(1), decodeURIComponent(parts[at]!)]] : [],
    );
    return { route, params: Object.fromEntries(params) as Record<string, string> };
  }
  return null;
}

function isFilled(place: string, part: string | undefined): boolean {
  return place.startsWith(':') && part !== undefined && part !== '';
}
