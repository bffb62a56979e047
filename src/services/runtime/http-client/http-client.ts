// Overview: The HTTP client that test clients receive as `http`. `arguments.ts` validates a call,
// this file sends the request and decodes the response, and `cookie-jar.ts` keeps cookies.

import type * as nodeHttp from 'node:http';
import type * as nodeTimers from 'node:timers';
import type * as nodeZlib from 'node:zlib';

import { findCaller } from '../caller.ts';
import type { NodeActivity } from '../node-activity.ts';
import {
  applyOptions,
  DEFAULT_SETTINGS,
  HttpMisuse,
  parseRequest,
  type ParsedRequest,
  type RequestSettings,
} from './arguments.ts';
import { CookieJar, readCookies } from './cookie-jar.ts';
import type { HttpAnswer, HttpClient } from './types.ts';
import { CallLog, type Exchange, type HttpMessage } from '../../../sim/index.ts';
import { createMessage, isSuccess } from '../../wire/index.ts';
import { tagRequestFailure, type RequestFailure } from '../../../util/index.ts';

/** The zlib function for each `content-encoding`. */
const DECOMPRESSORS = {
  gzip: 'gunzipSync',
  deflate: 'inflateSync',
  br: 'brotliDecompressSync',
} as const;

/** Long enough that a slow service or a partition of a few seconds does not fail the request. */
const DEFAULT_TIMEOUT_MS = 30_000;

export interface Destination {
  readonly node: number;
  readonly url: string;
}

/** The parts of the simulation that the HTTP client uses. */
interface ClientContext {
  readonly load: (name: string) => unknown;
  readonly activity: NodeActivity;
  readonly resolve: (service: string, path: string) => Destination;
  readonly advise: (url: string) => PortHint | null;
  /** Records that the request on this local port has timed out. */
  readonly abandon: (port: number | undefined) => void;
  /** The client's clock, in ms since the Unix epoch. */
  readonly nowMs: () => number;
}

interface CallSite {
  readonly stack?: string;
}

export interface PortHint {
  readonly hint: string;
  readonly failure: RequestFailure;
}

type Send = (method: string, request: ParsedRequest, site: CallSite) => Promise<HttpAnswer>;

export function createHttpClient(context: ClientContext): HttpClient {
  // Loading `node:http` is slow, and most adapters never send a request.
  let send: Send | undefined;
  const validate = <Result>(method: string, parse: () => Result): Result | null => {
    try {
      return parse();
    } catch (error) {
      if (!(error instanceof HttpMisuse)) throw error;
      rejectMisuse(context.activity, method, error);
      return null;
    }
  };
  const withDefaults = (defaults: RequestSettings): HttpClient => {
    const createMethod = (method: string) =>
      function sendRequest(...args: unknown[]): Promise<HttpAnswer> {
        const request = validate(method, () => parseRequest(method, args, defaults));
        if (request === null || context.activity.isClosing) return new Promise(() => undefined);
        const site = {};
        Error.captureStackTrace(site, sendRequest);
        send ??= createSender(context);
        return send(method.toUpperCase(), request, site);
      };
    return {
      get: createMethod('get'),
      post: createMethod('post'),
      put: createMethod('put'),
      patch: createMethod('patch'),
      delete: createMethod('delete'),
      with: (options) =>
        withDefaults(validate('with', () => applyOptions(defaults, options)) ?? defaults),
    };
  };
  return withDefaults(DEFAULT_SETTINGS);
}

/**
 * Uses `node:http` with one connection per request, because `fetch` and the handling of idle
 * connections differ between Node.js releases.
 */
function createSender({
  load,
  activity,
  resolve: locate,
  advise,
  abandon,
  nowMs,
}: ClientContext): Send {
  const http = load('http') as typeof nodeHttp;
  const zlib = load('zlib') as typeof nodeZlib;
  const timers = load('timers') as typeof nodeTimers;
  const agent = new http.Agent({ keepAlive: false });
  const jar = new CookieJar();
  return (method, request, site) =>
    new Promise((resolve, reject) => {
      const { service, path, cookies, timeoutMs } = request;
      const { node, url } = locate(service, path);
      const scope = [service.split(':')[0]!, new URL(url).pathname] as const;
      const headers = createHeaders(request, jar.select(...scope, nowMs()));
      const fail = (error: Error, failure: RequestFailure = 'other'): void => {
        timers.clearTimeout(timer);
        reject(tagRequestFailure(annotate(error, `${method} ${service} ${path}`, site), failure));
      };
      const target = http.request(url, { method, agent, headers }, (response) => {
        if (cookies !== false) jar.store(...scope, response.headers['set-cookie'] ?? [], nowMs());
        const parts: Buffer[] = [];
        response.on('data', (part: Buffer) => {
          parts.push(part);
        });
        response.on('error', fail);
        response.on('end', () => {
          timers.clearTimeout(timer);
          try {
            const bytes = Buffer.concat(parts);
            const answer = { method, path, ...parseResponse(response, bytes, zlib) };
            const get = (): boolean => {
              const exchange: Exchange = {
                method,
                path,
                status: answer.status,
                request: toMessage({}, Buffer.from(request.payload ?? '')),
                response: toMessage(answer.headers, bytes),
              };
              const judge = CallLog.of(activity.machine.host.simulation).findJudge(node);
              return isSuccess({ ...exchange, succeeded: judge?.(exchange) });
            };
            // It is not enumerable, so that a response still equals an object with its other fields.
            resolve(Object.defineProperty(answer, 'succeeded', { get }) as HttpAnswer);
          } catch (error) {
            fail(error as Error);
          }
        });
      });
      let isConnected = false;
      target.once('socket', (socket) => socket.once('connect', () => (isConnected = true)));
      const timer = timers.setTimeout(() => {
        const error = createTimeoutError(timeoutMs);
        if (!isConnected || timeoutMs !== null) {
          target.destroy(error);
          return;
        }
        // The run continues only to see whether the response arrives.
        if (activity.isClosing) return;
        // The connection stays open, so that `no-hung-requests` can still detect the hung request.
        abandon(target.socket?.localPort);
        fail(error);
      }, timeoutMs ?? DEFAULT_TIMEOUT_MS);
      target.on('error', (error: NodeJS.ErrnoException) => {
        if (!isConnected) activity.recordUnsent(node, method, path);
        const advice = error.code === 'ECONNREFUSED' ? advise(url) : null;
        if (advice !== null) error.message += advice.hint;
        fail(error, advice?.failure);
      });
      target.end(request.payload);
    });
}

function toMessage(headers: HttpMessage['headers'], body: Buffer): HttpMessage {
  return { ...createMessage(), headers, chunks: [body], length: body.length, isComplete: true };
}

function createHeaders(
  { headers, cookies, payload }: ParsedRequest,
  stored: Readonly<Record<string, string>>,
): nodeHttp.OutgoingHttpHeaders {
  const { cookie } = headers;
  // A `cookie` header replaces the jar.
  const pairs = cookies === false ? {} : { ...(cookie === undefined && stored), ...cookies };
  const fields = Object.entries(pairs).map((pair) => pair.join('='));
  if (cookie !== undefined) fields.unshift(cookie);
  return {
    ...headers,
    ...(fields.length > 0 && { cookie: fields.join('; ') }),
    ...(payload !== undefined && { 'content-length': Buffer.byteLength(payload) }),
  };
}

function createTimeoutError(timeoutMs: number | null): Error {
  const message =
    timeoutMs === null
      ? `no response within ${DEFAULT_TIMEOUT_MS / 1_000} s (the default \`timeout\`)`
      : `no response within ${timeoutMs} ms`;
  return Object.assign(new Error(message), { code: 'ETIMEDOUT' });
}

/**
 * Adds the request to the error's message, and replaces Node's internal stack with the caller's.
 */
function annotate(error: Error, target: string, site: CallSite): Error {
  error.message = `${target}: ${error.message}`;
  error.stack = `${error.name}: ${error.message}\n${(site.stack ?? '').replace(/^.*\n/, '')}`;
  return error;
}

/**
 * Ends the run. A request then never settles, because a `catch` would mistake a rejection for a
 * failed request.
 */
function rejectMisuse(
  { machine: { host } }: NodeActivity,
  method: string,
  { argument, fix }: HttpMisuse,
): void {
  const { line } = findCaller();
  const where = line === null ? '' : ` at ${line}`;
  host.simulation.limits.reject({
    node: host.name,
    feature: `http.${method} with ${argument}`,
    message: `${host.name} called http.${method} with ${argument}${where}. ${fix}`,
  });
}

function parseResponse(
  { statusCode = 0, headers }: nodeHttp.IncomingMessage,
  bytes: Buffer,
  zlib: typeof nodeZlib,
): Omit<HttpAnswer, 'method' | 'path' | 'succeeded'> {
  const packed = headers['content-encoding'] as keyof typeof DECOMPRESSORS | undefined;
  const unpack = packed === undefined ? undefined : DECOMPRESSORS[packed];
  const text = (unpack === undefined ? bytes : zlib[unpack](bytes)).toString();
  const texts = Object.entries(headers).map(([name, value]) => [name, String(value)] as const);
  return {
    status: statusCode,
    headers: Object.fromEntries(texts),
    cookies: readCookies(headers['set-cookie'] ?? []),
    body: parseBody(text, headers['content-type']),
  };
}

/**
 * Also parses bodies without a `content-type`, because many small services send JSON without one.
 */
function parseBody(text: string, type: string | undefined): unknown {
  if (text === '' || (type !== undefined && !/\bjson\b/.test(type))) return text;
  try {
    return JSON.parse(text) as unknown;
  } catch (error) {
    if (type === undefined) return text;
    throw error;
  }
}
