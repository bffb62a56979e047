/** The response that `HttpClient` returns. A status of 400 or above does not reject. */
export interface HttpAnswer {
  /** The method and path of the request, for error messages. */
  readonly method: string;
  readonly path: string;
  readonly status: number;
  /** Response headers, with lower-case names. */
  readonly headers: Readonly<Record<string, string>>;
  /** The cookies that this response sets, by name. */
  readonly cookies: Readonly<Record<string, string>>;
  /**
   * The parsed body if `content-type` is JSON, or if it is missing and the body is valid JSON.
   * Otherwise the body as text.
   */
  readonly body: unknown;
  /** The result of the service's `succeeded` option. By default, true for a status below 400. */
  readonly succeeded: boolean;
}

/** The options of one request, or the defaults of a client that `http.with()` returns. */
export interface HttpRequestOptions {
  /** Request headers. `undefined` removes a default header. */
  readonly headers?: Readonly<Record<string, string | number | undefined>>;
  /**
   * `true` turns on the client's cookie jar, which stores the cookies that responses set and sends
   * them back. An object also sends these cookies. Defaults to `false`.
   */
  readonly cookies?: Readonly<Record<string, string>> | boolean;
  /**
   * The simulated time after which the client closes the connection and rejects with `ETIMEDOUT`:
   * `'2s'`, or a number of milliseconds. By default a request rejects after 30 s.
   */
  readonly timeout?: string | number;
}

/**
 * `body` is sent as JSON, except that `URLSearchParams` is sent as a form, and a string or buffer is
 * sent unchanged if `content-type` is set. A `bigint` keeps all its digits.
 */
type SendRequest = (
  service: string,
  path: string,
  body?: unknown,
  options?: HttpRequestOptions,
) => Promise<HttpAnswer>;

/**
 * Sends HTTP requests to a service by name, such as `web` or `web:8080`. Each request goes to a
 * random replica and, by default, to its first listening port. Each client has its own cookie jar.
 */
export interface HttpClient {
  /** Without a body, the options may be the third argument. */
  readonly get: SendRequest;
  readonly post: SendRequest;
  readonly put: SendRequest;
  readonly patch: SendRequest;
  /** Without a body, the options may be the third argument. */
  readonly delete: SendRequest;
  /** Returns a client with these defaults. It shares this client's cookie jar. */
  readonly with: (defaults: HttpRequestOptions) => HttpClient;
}
