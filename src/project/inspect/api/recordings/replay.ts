// Sends the requests of a recording to a running service, up to the last that its session needs.

import { Buffer } from 'node:buffer';

import { visible } from '../../../../util/index.ts';
import { showPath } from '../../../files/index.ts';
import type { Method } from '../operation.ts';
import { LiveValues } from './live-values.ts';
import { findLogin, listCookies, type RecordedSession } from './recorded-session.ts';
import { findHeader, type Pair } from './recording.ts';
import { getRecordedValues } from './response-index.ts';
import { decodeText, toLocalUrl, toResponseValues } from './response-values.ts';
import { isGenerated } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';
import { toApi, type RecordedApi } from './to-api.ts';

type Fields = Readonly<Record<string, string>>;

interface LiveResponse {
  readonly status: number;
  readonly headers: Fields;
  readonly cookies: Fields;
  readonly body: unknown;
}

export type SendRequest = (
  method: Method,
  url: string,
  body: unknown,
  headers: Fields,
) => Promise<LiveResponse>;

/** The result of `replay`. */
export interface ReplayedSession {
  /** The argument for `http.with()`. */
  readonly auth: { readonly headers: Fields; readonly cookies: Fields };
  /**
   * The secrets of the recording and the live values of its tokens, by operation and field:
   * `recorded['POST /notes _csrf']`.
   */
  readonly recorded: Readonly<Record<string, unknown>>;
}

export interface Replay extends ReplayedSession {
  /** Unlike the file alone, it knows the logins that only the live responses reveal. */
  readonly api: RecordedApi;
  /** The names of the operations that registered and logged in. */
  readonly signIns: readonly string[];
  readonly warnings: readonly string[];
}

/** A service may bind a session to these, or compare them with each other. */
const IDENTITY_HEADERS = ['origin', 'host', 'user-agent'];
/** Laravel responds 419 to a wrong CSRF token. */
const REFUSALS = [401, 403, 419];
const MAX_TOKEN_TRIES = 3;
const MAX_QUOTED_LENGTH = 200;
const ADVICE =
  'Each run starts with empty databases. Record a session that begins with the registration, or create the user in `setup` first.';

/**
 * @param until The method and path of the last request to send.
 * @throws Error if the login fails.
 */
export function replaySession(
  session: RecordedSession,
  send: SendRequest,
  until?: string,
): Promise<Replay> {
  return new Replayer(session, send).run(until);
}

/** The first recording that has a session provides it, and the first that has a value provides that. */
export function mergeSessions(sessions: readonly ReplayedSession[]): ReplayedSession {
  const { auth = { headers: {}, cookies: {} } } = sessions.find(hasCredentials) ?? {};
  const values = sessions.toReversed().flatMap(({ recorded }) => Object.entries(recorded));
  return { auth, recorded: Object.fromEntries(values) };
}

export function hasCredentials({ auth: { headers, cookies } }: ReplayedSession): boolean {
  return Object.keys({ ...headers, ...cookies }).length > 0;
}

class Replayer {
  readonly #session: RecordedSession;
  readonly #send: SendRequest;
  readonly #api: RecordedApi;
  readonly #values: LiveValues;
  readonly #cookies = new Map<string, string>();
  readonly #signIns: Set<number>;
  readonly #succeeded = new Set<number>();
  readonly #failures: string[] = [];
  /** The live target of each recorded redirect. */
  readonly #redirects = new Map<string, string>();
  /** The header that a sanitized HAR file leaves out. */
  #authorization: Fields = {};

  constructor(session: RecordedSession, send: SendRequest) {
    this.#session = session;
    this.#send = send;
    this.#api = toApi(session);
    this.#values = new LiveValues(session, (request) => this.#describe(request));
    this.#signIns = new Set(session.signIns);
  }

  async run(until: string | undefined): Promise<Replay> {
    const { requests, recording, file } = this.#session;
    const end = until === undefined ? this.#session.end : this.#findRequest(until);
    for (const request of requests) {
      const isRedirect = request.method === 'get' && this.#redirects.has(toLocalUrl(request.url));
      const lacksSession =
        this.#cookies.size + this.#session.headerNames.size === 0 &&
        !('authorization' in this.#authorization);
      const continues = until === undefined && recording.isTraffic && request.method !== 'delete';
      if (request.index > end && !(continues && (isRedirect || lacksSession))) break;
      await this.#replay(request, end);
    }
    const signIns = this.#listSignIns().filter(({ index }) => this.#succeeded.has(index));
    const issued = new Set(this.#values.matches.keys());
    const api = toApi(this.#session, { signIns: this.#signIns, issued });
    const auth = { headers: this.#getSessionHeaders(), cookies: Object.fromEntries(this.#cookies) };
    const recorded = [...api.hidden].map(
      ([key, [hidden, request]]) =>
        [
          key,
          hidden.reveal((name, value) =>
            this.#values.resolve(name, value, request, key.includes(' path.')),
          ),
        ] as const,
    );
    return {
      auth,
      recorded: Object.fromEntries(recorded),
      api,
      signIns: signIns.flatMap(({ index }) =>
        index > findLogin(signIns)!.index ? [] : (api.names.get(index) ?? []),
      ),
      warnings: this.#listProblems().map((text) => `${showPath(file)}: ${text}`),
    };
  }

  #findRequest(line: string): number {
    const { requests, file } = this.#session;
    const request = requests.find((one) =>
      [`${one.method.toUpperCase()} ${one.path}`, this.#describe(one)].includes(line),
    );
    if (request !== undefined) return request.index;
    throw new Error(
      `${showPath(file)} has no successful request ${visible(line)}. Set \`until\` to a method and a path, such as 'POST /login'.`,
    );
  }

  /** The template of a path has no secrets. */
  #describe({ index, method, path }: ApiRequest): string {
    const masked = path
      .split('/')
      .map((segment) => (isGenerated(segment) || segment.includes('\ufdd0') ? '{id}' : segment));
    return visible(this.#api.names.get(index) ?? `${method.toUpperCase()} ${masked.join('/')}`);
  }

  async #replay(request: ApiRequest, end: number): Promise<void> {
    const { index, body, rawBody = '', headers } = request;
    const { headerNames, headerSources, signIns } = this.#session;
    // A collection may list its login after the requests that need it.
    const isEarly = headers.some(
      ([name, text]) => headerNames.has(name.toLowerCase()) && this.#values.isPending(text),
    );
    if (isEarly && !signIns.has(index) && !headerSources.has(index)) return;
    if (body === 'unknown' && rawBody === '') {
      this.#failures.push(
        `${this.#describe(request)} was not sent, because its body cannot be read`,
      );
      return;
    }
    const response = await this.#sendAuthorized(request);
    const setCookies = Object.entries(response.cookies);
    const isNewSession = setCookies.some(
      ([name, value]) => value !== '' && value !== this.#cookies.get(name),
    );
    for (const [name, value] of setCookies)
      if (value === '') this.#cookies.delete(name);
      else this.#cookies.set(name, value);
    this.#values.add(
      request,
      toResponseValues(response.body, [
        ...Object.entries(response.headers).filter(([name]) => name !== 'set-cookie'),
        ...setCookies.map((pair): Pair => ['set-cookie', pair.join('=')]),
      ]),
    );
    const [recorded, live] = [getLocation(request), toLocalUrl(response.headers['location'] ?? '')];
    if (!hasFailed(request, response)) {
      this.#succeeded.add(index);
      if (recorded !== '' && live !== '') this.#redirects.set(recorded, live);
      if (isNewSession && !this.#hasSignedIn() && this.#session.listInput(request).length > 0)
        this.#signIns.add(index);
      return;
    }
    const expected =
      request.status === null ? '' : `, not ${formatStatus(request.status, recorded)} as recorded`;
    this.#failures.push(
      `${this.#describe(request)} responded ${formatStatus(response.status, live)}${expected}: ${quoteBody(response.body)}`,
    );
    // A registration may fail because `setup` or a job has created the user.
    const login = findLogin(this.#listSignIns().filter((one) => one.index <= end));
    const isRefused = request.method !== 'get' && REFUSALS.includes(response.status);
    if (login === undefined ? isRefused || headerSources.has(index) : login === request)
      throw new Error(
        [`cannot replay ${showPath(this.#session.file)}:`, ...this.#listProblems()].join('\n  ') +
          `\n${ADVICE}`,
      );
  }

  /** A client may generate a token itself, so one without an origin matters only after a failure. */
  #listProblems(): string[] {
    const { problems, uncorrelated } = this.#values;
    return [...this.#failures, ...problems, ...(this.#failures.length > 0 ? uncorrelated : [])];
  }

  #listSignIns(): ApiRequest[] {
    return this.#session.requests.filter(({ index }) => this.#signIns.has(index));
  }

  #hasSignedIn(): boolean {
    return [...this.#signIns].some((index) => this.#succeeded.has(index));
  }

  /** Chrome removes `Authorization` from a HAR file, so a refusal may call for an earlier token. */
  async #sendAuthorized(request: ApiRequest): Promise<LiveResponse> {
    let response = await this.#sendRequest(request, this.#authorization);
    while (REFUSALS.includes(response.status) && this.#values.tryAlternatives())
      response = await this.#sendRequest(request, this.#authorization);
    const { recording, headerNames } = this.#session;
    if (
      !REFUSALS.includes(response.status) ||
      !recording.isTraffic ||
      headerNames.has('authorization')
    )
      return response;
    for (const [token, issuer] of this.#values.listTokens().slice(0, MAX_TOKEN_TRIES)) {
      const authorization = { authorization: `Bearer ${token}` };
      const retried = await this.#sendRequest(request, authorization);
      if (retried.status === response.status) continue;
      this.#authorization = authorization;
      this.#signIns.add(issuer);
      return retried;
    }
    return response;
  }

  async #sendRequest(request: ApiRequest, authorization: Fields): Promise<LiveResponse> {
    const { method, body, rawBody = '', browserHeaders } = request;
    const headers: Record<string, string> = { ...getIdentity(request), ...authorization };
    for (const name of ['accept', 'referer', 'x-requested-with', 'content-type']) {
      const value =
        name === 'content-type' && typeof body === 'object'
          ? body?.type
          : findHeader(browserHeaders, name);
      if (value !== undefined && !value.includes('\ufdd0')) headers[name] = value;
    }
    for (const pair of request.headers)
      if (!/^cookie$/i.test(pair[0]) && !this.#values.isPending(pair[1]))
        headers[pair[0].toLowerCase()] = this.#resolveHeader(pair, request);
    this.#addRecordedCookies(request);
    if (this.#cookies.size > 0)
      headers['cookie'] = [...this.#cookies].map((pair) => pair.join('=')).join('; ');
    const payload =
      body === 'unknown'
        ? this.#resolveRawBody(rawBody, request)
        : this.#values.resolve('', body?.value, request);
    try {
      return await this.#send(method, this.#resolveUrl(request), payload, headers);
    } catch (error) {
      const reason = (error as NodeJS.ErrnoException).code ?? 'an unreadable response';
      throw new Error(
        `cannot replay ${showPath(this.#session.file)}: ${this.#describe(request)} failed with ${reason}. Check the log of the service.`,
        { cause: error },
      );
    }
  }

  /** A script of the page, or an earlier visit, has set the cookies that no response sets. */
  #addRecordedCookies(request: ApiRequest): void {
    const earlier = this.#session.requests.filter(({ index }) => index < request.index);
    for (const [name, text] of listCookies(request)) {
      if (this.#cookies.has(name) || this.#values.isPending(text)) continue;
      if (earlier.some((one) => Object.hasOwn(getRecordedValues(one).cookie, name))) continue;
      this.#cookies.set(name, this.#values.resolveText(name, text, request));
    }
  }

  #resolveUrl(request: ApiRequest): string {
    const redirect = this.#redirects.get(toLocalUrl(request.url));
    if (redirect?.startsWith('/') === true && request.method === 'get') return redirect;
    const path = request.path.split('/').map((segment, at, all) => {
      const text = decodeText(segment);
      const live = this.#values.resolveText(all[at - 1] ?? '', text, request, true);
      return live === text ? segment : encodeURIComponent(live);
    });
    const query = new URLSearchParams(
      request.query.map(([name, text]): [string, string] => [
        name,
        this.#values.resolveText(name, text, request),
      ]),
    );
    return path.join('/') + (request.query.length === 0 ? '' : `?${String(query)}`);
  }

  #resolveHeader([name, text]: Pair, request: ApiRequest): string {
    const [, scheme = '', rest] = /^([a-z]+ )?([^]*)/i.exec(text)!;
    const isWhole = this.#session.findSource(name, text, request) !== undefined;
    if (isWhole) return this.#values.resolveText(name, text, request);
    const value = this.#values.resolveText(name, rest!, request);
    // The tools encode a user and a password that are written as text.
    const isPlain = /^basic $/i.test(scheme) && /[: ]/.test(value);
    return (
      scheme +
      (isPlain ? Buffer.from(value.replace(/^([^: ]*) +/, '$1:')).toString('base64') : value)
    );
  }

  /** Each value of a multipart body is on a line of its own, below its name. */
  #resolveRawBody(text: string, request: ApiRequest): string {
    const fields = text.replace(
      /(; name="([^"]*)"\r\n\r\n)(.*)/g,
      (_, start: string, name: string, value: string) =>
        start + this.#values.resolveText(name, value, request),
    );
    return this.#values.resolveText('', fields, request);
  }

  /** Each header has the value of its last use that the replay can provide. */
  #getSessionHeaders(): Fields {
    const { requests, headerNames } = this.#session;
    const headers: Record<string, string> = { ...this.#authorization };
    for (const name of headerNames) {
      const isAvailable = (request: ApiRequest): boolean => {
        const text = findHeader(request.headers, name);
        if (text === undefined || this.#values.isPending(text)) return false;
        const source = this.#session.findSource(name, text.split(' ').at(-1)!, request);
        return source === undefined || this.#succeeded.has(source.index);
      };
      const request =
        requests.findLast(
          (one) =>
            this.#succeeded.has(one.index) && !this.#signIns.has(one.index) && isAvailable(one),
        ) ??
        requests.find((one) => one.index > this.#session.end && isAvailable(one)) ??
        requests.findLast(isAvailable);
      if (request !== undefined)
        headers[name] = this.#resolveHeader([name, findHeader(request.headers, name)!], request);
    }
    const write = requests.findLast(({ method }) => method !== 'get');
    const hasSession = Object.keys(headers).length + this.#cookies.size > 0;
    return { ...(hasSession && write !== undefined && getIdentity(write)), ...headers };
  }
}

/** The recorded host is sent only with the origin, which a service may compare with it. */
function getIdentity({ browserHeaders, url }: ApiRequest): Fields {
  const host = /^\w+:\/\/([\w.:-]+)\//.exec(url)?.[1];
  const pairs: readonly Pair[] = [
    ...browserHeaders.filter(([name]) => !/^host$/i.test(name)),
    ...(host !== undefined && findHeader(browserHeaders, 'origin') !== undefined
      ? [['host', host] as const]
      : []),
  ];
  return Object.fromEntries(
    IDENTITY_HEADERS.flatMap((name) => {
      const value = findHeader(pairs, name);
      return value === undefined || value.includes('\ufdd0') ? [] : [[name, value]];
    }),
  );
}

function getLocation({ responseHeaders = [] }: ApiRequest): string {
  return toLocalUrl(findHeader(responseHeaders, 'location') ?? '');
}

/** A form that is refused is shown again, or redirects to another page than it did. */
function hasFailed(request: ApiRequest, { status, headers }: LiveResponse): boolean {
  const isRedirect = (one: number): boolean => one >= 300 && one !== 304;
  if (status >= 400 || request.status === null) return status >= 400;
  if (isRedirect(status) !== isRedirect(request.status)) return true;
  const getRoute = (url: string): string =>
    url
      .split(/[/?]/, 2)
      .join('/')
      .replace(/.*\d.*/, '{id}');
  const recorded = getLocation(request);
  return (
    isRedirect(status) &&
    recorded !== '' &&
    getRoute(recorded) !== getRoute(toLocalUrl(headers['location'] ?? ''))
  );
}

function formatStatus(status: number, location: string): string {
  return location === '' ? String(status) : `${status} to ${visible(location.split('?')[0]!)}`;
}

function quoteBody(body: unknown): string {
  const text = typeof body === 'string' ? body.replaceAll(/<[^<>]*>/g, ' ') : JSON.stringify(body);
  return visible(text.replaceAll(/\s+/g, ' ').trim().slice(0, MAX_QUOTED_LENGTH)) || '(no body)';
}
