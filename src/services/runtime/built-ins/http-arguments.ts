/** A call of the built-in HTTP client with arguments that it does not support. */
export interface HttpMisuse {
  /** The offending part of the call, such as `a fourth argument`. */
  readonly argument: string;
  readonly fix: string;
}

const USE_FETCH =
  "The built-in client takes no headers or options. Use fetch for those: fetch('http://<service>:<port>/<path>', { method, headers, body }).";
/** Bodies that `fetch` accepts and that `JSON.stringify` would turn into `{}`. */
const NOT_JSON = ['FormData', 'URLSearchParams', 'Blob', 'File', 'ArrayBuffer', 'ReadableStream'];

/** Returns null if the built-in client can honour every argument. */
export function findHttpMisuse(method: string, args: readonly unknown[]): HttpMisuse | null {
  const [service, path, body, ...surplus] = args;
  if (typeof service !== 'string' || (typeof path !== 'string' && !isUrl(path)))
    return {
      argument: 'a missing service name or path',
      fix: `Pass them as two strings: http.${method}('api', '/items').`,
    };
  if (method === 'get' && body !== undefined)
    return { argument: 'a third argument (a body or options)', fix: USE_FETCH };
  const index = surplus.findIndex((value) => value !== undefined);
  if (index >= 0)
    return {
      argument: index === 0 ? 'a fourth argument' : `argument ${index + 4}`,
      fix: USE_FETCH,
    };
  const type = getTypeName(body);
  if (!NOT_JSON.includes(type)) return null;
  return {
    argument: `a body of type ${type}`,
    fix: 'The built-in client sends JSON only. Use fetch for other bodies.',
  };
}

const getTypeName = (value: unknown): string => Object.prototype.toString.call(value).slice(8, -1);
const isUrl = (value: unknown): boolean => getTypeName(value) === 'URL';
