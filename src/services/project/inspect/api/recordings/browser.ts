// Sends recorded requests with live values, and keeps the cookies and redirects of their responses.

import { Buffer } from 'node:buffer';

import { visible } from '../../../../../util/index.ts';
import type { Method } from '../operation.ts';
import type { LiveValues } from './live-values.ts';
import { listCookies, type RecordedSession } from './recorded-session.ts';
import { findHeader, type Pair } from './recording.ts';
import { getRecordedValues } from './response-index.ts';
import { decodeText, toLocalUrl, toResponseValues } from './response-values.ts';
import type { ApiRequest } from './select-requests.ts';

export type Fields = Readonly<Record<string, string>>;

export interface LiveResponse {
  readonly status: number;
  readonly headers: Fields;
  readonly cookies: Fields;
  readonly body: unknown;
  readonly succeeded?: boolean;
}

export type SendRequest = (
  method: Method,
  url: string,
  body: unknown,
  headers: Fields,
) => Promise<LiveResponse>;

/** A service may bind a session to these, or compare them with each other. */
const IDENTITY_HEADERS = ['origin', 'host', 'user-agent'];
/** Laravel responds 419 to a wrong CSRF token. */
export const REFUSALS = [401, 403, 419];
const MAX_TOKEN_TRIES = 3;

export class Browser {
  /** The index of the request that issued a bearer token which the recording does not show. */
  tokenIssuer: number | null = null;
  readonly #session: RecordedSession;
  readonly #values: LiveValues;
  readonly #send: SendRequest;
  readonly #cookies = new Map<string, string>();
  /** The live target of each recorded redirect. */
  readonly #redirects = new Map<string, string>();
  #authorization: Fields = {};

  constructor(session: RecordedSession, values: LiveValues, send: SendRequest) {
    this.#session = session;
    this.#values = values;
    this.#send = send;
  }

  get hasSession(): boolean {
    return this.#cookies.size + this.#session.headerNames.size > 0 || this.tokenIssuer !== null;
  }

  /** @param succeeded The indexes of the requests that succeeded. */
  getSession(succeeded: ReadonlySet<number>): { headers: Fields; cookies: Fields } {
    return {
      headers: this.#getSessionHeaders(succeeded),
      cookies: Object.fromEntries(this.#cookies),
    };
  }

  isRedirectedTo({ method, url }: ApiRequest): boolean {
    return method === 'get' && this.#redirects.has(toLocalUrl(url));
  }

  async send(request: ApiRequest): Promise<{ response: LiveResponse; changesCookies: boolean }> {
    const response = await this.#sendAuthorized(request);
    const cookies = Object.entries(response.cookies);
    const changesCookies = cookies.some(
      ([name, value]) => value !== '' && value !== this.#cookies.get(name),
    );
    for (const [name, value] of cookies)
      if (value === '') this.#cookies.delete(name);
      else this.#cookies.set(name, value);
    const headers = [
      ...Object.entries(response.headers).filter(([name]) => name !== 'set-cookie'),
      ...cookies.map((pair): Pair => ['set-cookie', pair.join('=')]),
    ];
    this.#values.add(request, toResponseValues(response.body, headers));
    const [recorded, live] = [getLocation(request), toLocalUrl(response.headers['location'] ?? '')];
    if (recorded !== '' && live !== '') this.#redirects.set(recorded, live);
    return { response, changesCookies };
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
      this.tokenIssuer = issuer;
      return retried;
    }
    return response;
  }

  #sendRequest(request: ApiRequest, authorization: Fields): Promise<LiveResponse> {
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
    return this.#send(method, this.#resolveUrl(request), payload, headers);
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
  #getSessionHeaders(succeeded: ReadonlySet<number>): Fields {
    const { requests, headerNames } = this.#session;
    const headers: Record<string, string> = { ...this.#authorization };
    for (const name of headerNames) {
      const isAvailable = (request: ApiRequest): boolean => {
        const text = findHeader(request.headers, name);
        if (text === undefined || this.#values.isPending(text)) return false;
        const source = this.#session.findSource(name, text.split(' ').at(-1)!, request);
        return source === undefined || succeeded.has(source.index);
      };
      const request =
        requests.findLast(
          (one) =>
            succeeded.has(one.index) && !this.#session.signIns.has(one.index) && isAvailable(one),
        ) ??
        requests.find((one) => one.index > this.#session.end && isAvailable(one)) ??
        requests.findLast(isAvailable);
      if (request === undefined)
        this.#values.problems.add(
          `the session lacks the header ${visible(name)}, because its value is not defined`,
        );
      else headers[name] = this.#resolveHeader([name, findHeader(request.headers, name)!], request);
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

export function getLocation({ responseHeaders = [] }: ApiRequest): string {
  return toLocalUrl(findHeader(responseHeaders, 'location') ?? '');
}
