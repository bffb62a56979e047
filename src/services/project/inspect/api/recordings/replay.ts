// Sends the requests of a recording to a running service, up to the last that its session needs.

import { isErrorBody } from '../../../../wire/index.ts';
import { visible } from '../../../../../util/index.ts';
import { showPath } from '../../../files/index.ts';
import {
  Browser,
  getLocation,
  REFUSALS,
  type Fields,
  type LiveResponse,
  type SendRequest,
} from './browser.ts';
import { LiveValues } from './live-values.ts';
import { findLogin, type RecordedSession } from './recorded-session.ts';
import { toLocalUrl } from './response-values.ts';
import { isGenerated } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';
import { toApi, type RecordedApi } from './to-api.ts';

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
  readonly warnings: readonly string[];
}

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
  readonly #api: RecordedApi;
  readonly #values: LiveValues;
  readonly #signIns: Set<number>;
  readonly #succeeded = new Set<number>();
  readonly #browser: Browser;
  readonly #failures: string[] = [];

  constructor(session: RecordedSession, send: SendRequest) {
    this.#session = session;
    this.#api = toApi(session);
    this.#values = new LiveValues(session, (request) => this.#describe(request));
    this.#signIns = new Set(session.signIns);
    this.#browser = new Browser(session, this.#values, send);
  }

  async run(until: string | undefined): Promise<Replay> {
    const { requests, recording, file } = this.#session;
    const end = until === undefined ? this.#session.end : this.#findRequest(until);
    for (const request of requests) {
      const continues = until === undefined && recording.isTraffic && request.method !== 'delete';
      if (
        request.index > end &&
        !(continues && (this.#browser.isRedirectedTo(request) || !this.#browser.hasSession))
      )
        break;
      await this.#replay(request, end);
    }
    const issued = new Set(this.#values.matches.keys());
    const api = toApi(this.#session, { signIns: this.#signIns, issued });
    const auth = this.#browser.getSession(this.#succeeded);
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
        `${this.#describe(request)} was not sent, because the file lacks its body`,
      );
      return;
    }
    const { response, changesCookies } = await this.#browser
      .send(request)
      .catch((error: unknown) => {
        const reason = (error as NodeJS.ErrnoException).code ?? 'an unreadable response';
        throw this.#createError(
          [`${this.#describe(request)} failed with ${reason}`],
          'Check the log of the service.',
        );
      });
    if (this.#browser.tokenIssuer !== null) this.#signIns.add(this.#browser.tokenIssuer);
    const [recorded, live] = [getLocation(request), toLocalUrl(response.headers['location'] ?? '')];
    if (!hasFailed(request, response)) {
      this.#succeeded.add(index);
      if (changesCookies && !this.#hasSignedIn() && this.#session.listInput(request).length > 0)
        this.#signIns.add(index);
      return;
    }
    const expected =
      [null, response.status].includes(request.status) && recorded === ''
        ? ''
        : `, not ${formatStatus(request.status!, recorded)} as recorded`;
    this.#failures.push(
      `${this.#describe(request)} responded ${formatStatus(response.status, live)}${expected}: ${quoteBody(response.body)}`,
    );
    // A registration may fail because `setup` or a job has created the user.
    const login = findLogin(this.#listSignIns().filter((one) => one.index <= end));
    const isRefused = request.method !== 'get' && REFUSALS.includes(response.status);
    if (login === undefined ? isRefused || headerSources.has(index) : login === request)
      throw this.#createError(this.#listProblems(), ADVICE);
  }

  #createError(problems: readonly string[], fix: string): Error {
    const list = problems.map((problem) => `  ${problem}\n`).join('');
    return new Error(`cannot replay ${showPath(this.#session.file)}:\n${list}${fix}`);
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
}

/** A form that is refused is shown again, or redirects to another page than it did. */
function hasFailed(
  request: ApiRequest,
  { status, headers, body, succeeded }: LiveResponse,
): boolean {
  const isNewError =
    succeeded === false && JSON.stringify(body) !== JSON.stringify(request.response);
  if ((isNewError || isErrorBody(body)) && !isErrorBody(request.response)) return true;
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
