import type * as nodeHttp from 'node:http';
import type * as nodeTimers from 'node:timers';
import type * as nodeZlib from 'node:zlib';

import type { NodeEnv, NodeProgram } from '../../sim/engine/env.ts';
import type { NodeHost } from '../../sim/engine/node-host.ts';
import { matchesNodeName } from '../../sim/engine/node-env.ts';
import type { RandomStream } from '../../sim/engine/random.ts';
import { findCaller } from './caller.ts';
import { findHttpMisuse, type HttpMisuse } from './built-ins/http-arguments.ts';
import type { Machines } from './machines.ts';
import { getActivity, type NodeActivity } from './node-activity.ts';
import { startServiceProcess } from './service-process.ts';

/** The response that `HttpClient` returns. */
export interface HttpAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /**
   * The parsed body if `content-type` is JSON, or if it is missing and the body is valid JSON.
   * Otherwise the body as text.
   */
  readonly body: unknown;
}

type SendRequest = (service: string, path: string, body?: unknown) => Promise<HttpAnswer>;

/**
 * Sends HTTP requests to a service by name, such as `web` or `web:8080`. Each request goes to a
 * random replica and, by default, to its first listening port. A request rejects if no response
 * arrives within 30 simulated seconds.
 */
export interface HttpClient {
  readonly get: SendRequest;
  readonly post: SendRequest;
  readonly put: SendRequest;
  readonly patch: SendRequest;
  readonly delete: SendRequest;
}

const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;
const HTTP_PORT = 80;
/** Long enough that a slow service or a partition of a few seconds does not fail the request. */
const TIMEOUT_MS = 30_000;

interface Destination {
  readonly node: number;
  readonly url: string;
}

/** The parts of the simulation that the HTTP client uses. */
interface ClientContext {
  readonly load: (name: string) => unknown;
  readonly activity: NodeActivity;
  readonly resolve: (service: string, path: string) => Destination;
  readonly advise: (url: string) => string;
  /** Records that the request on this local port has timed out. */
  readonly abandon: (port: number | undefined) => void;
}

/**
 * Runs a user-defined function as a client process. `open` loads a file in that process and returns
 * its exports.
 */
export function createClientProcess<Api>(
  machines: Machines,
  env: NodeEnv,
  body: (api: Api, open: (file: string) => unknown) => unknown,
  createApi: (http: HttpClient) => Api,
): NodeProgram {
  const activity = getActivity(machines.tcp.machineOf(env.id));
  return startServiceProcess(machines, env, {
    entry: `${process.cwd()}/${env.name}`,
    main: async (load, open) => {
      const ports = new Map<string, number>();
      const choice = env.random('replicas');
      const resolve = (target: string, path: string): Destination => {
        const [service, portText] = target.split(':') as [string, string?];
        const { id, name } = pickReplica(machines, service, choice, activity);
        if (portText === undefined)
          ports.set(name, machines.tcp.machineOf(id).ports[0] ?? ports.get(name) ?? HTTP_PORT);
        return {
          node: id,
          url: new URL(path, `http://${name}:${portText ?? ports.get(name)!}`).href,
        };
      };
      const advise = (url: string): string => getPortHint(machines, url);
      const abandon = (port: number | undefined): void => {
        abandonRequest(machines, activity, port);
      };
      try {
        await body(createApi(createHttpClient({ load, activity, resolve, advise, abandon })), open);
      } finally {
        activity.hasFinished = true;
      }
    },
  });
}

function abandonRequest({ tcp }: Machines, activity: NodeActivity, port: number | undefined): void {
  const connection = activity.connections.findLast(({ end }) => end.route.fromPort === port);
  if (connection === undefined) return;
  connection.abandon();
  const { end } = connection;
  if (tcp.machineOf(end.peer).isSilentOn(end)) activity.hung.push(end);
}

/** After ECONNREFUSED from a running service, returns a hint that lists the ports it listens on. */
function getPortHint({ tcp }: Machines, url: string): string {
  const { hostname, port } = new URL(url);
  const host = tcp.simulation.hosts.find(({ name }) => name.toLowerCase() === hostname);
  if (host === undefined || host.program === null) return '';
  const { ports } = tcp.machineOf(host.id);
  const target = port === '' ? HTTP_PORT : Number(port);
  if (ports.includes(target)) return '';
  const where = ports.length === 0 ? 'on no port' : `on ${ports.join(', ')}`;
  return `: ${host.name} listens ${where}, not on ${target}`;
}

/** Returns the node with this name, or a random one of its numbered replicas. */
function pickReplica(
  { tcp }: Machines,
  service: string,
  choice: RandomStream,
  activity: NodeActivity,
): NodeHost {
  const { hosts } = tcp.simulation;
  const exactMatch = hosts.find(({ name }) => name === service);
  if (exactMatch !== undefined) return exactMatch;
  const replicas = hosts.filter(({ name }) => matchesNodeName(name, service));
  if (replicas.length > 0) return choice.pick(replicas);
  activity.unknownHosts.add(service);
  throw new Error(
    `unknown service '${service}'. Available names: ${hosts.map(({ name }) => name).join(', ')}`,
  );
}

/**
 * Adds the request to the error's message, and replaces Node's internal stack with the caller's.
 */
function annotate(error: Error, target: string, line: { readonly stack?: string }): Error {
  error.message = `${target}: ${error.message}`;
  error.stack = `${error.name}: ${error.message}\n${(line.stack ?? '').replace(/^.*\n/, '')}`;
  return error;
}

/**
 * Uses `node:http` with one connection per request, because `fetch` and the handling of idle
 * connections differ between Node.js releases.
 */
function createHttpClient({
  load,
  activity,
  resolve: locate,
  advise,
  abandon,
}: ClientContext): HttpClient {
  const { request, Agent } = load('http') as typeof nodeHttp;
  const zlib = load('zlib') as typeof nodeZlib;
  const timers = load('timers') as typeof nodeTimers;
  const agent = new Agent({ keepAlive: false });
  const send = (
    method: string,
    service: string,
    path: string,
    body: unknown,
    line: { readonly stack?: string },
  ): Promise<HttpAnswer> => {
    const json = body === undefined ? undefined : JSON.stringify(body);
    const headers =
      json === undefined
        ? {}
        : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(json) };
    return new Promise((resolve, reject) => {
      const { node, url } = locate(service, path);
      const fail = (error: Error): void => {
        timers.clearTimeout(timer);
        reject(annotate(error, `${method} ${service} ${path}`, line));
      };
      const target = request(url, { method, agent, headers }, (response) => {
        const parts: Buffer[] = [];
        response.on('data', (part: Buffer) => {
          parts.push(part);
        });
        response.on('error', fail);
        response.on('end', () => {
          timers.clearTimeout(timer);
          try {
            resolve(parseResponse(response, Buffer.concat(parts), zlib));
          } catch (error) {
            fail(error as Error);
          }
        });
      });
      let isConnected = false;
      target.once('socket', (socket) => socket.once('connect', () => (isConnected = true)));
      const timer = timers.setTimeout(() => {
        const error = createTimeoutError();
        if (!isConnected) {
          target.destroy(error);
          return;
        }
        // The connection stays open, so that `no-hung-requests` can still detect the hung request.
        abandon(target.socket?.localPort);
        fail(error);
      }, TIMEOUT_MS);
      target.on('error', (error: NodeJS.ErrnoException) => {
        if (!isConnected) activity.unsent.push({ peer: node, method, path, status: null });
        if (error.code === 'ECONNREFUSED') error.message += advise(url);
        fail(error);
      });
      target.end(json);
    });
  };
  const createMethod = (method: string): SendRequest =>
    function sendRequest(...portText) {
      const misuse = findHttpMisuse(method, portText);
      if (misuse !== null) return rejectMisuse(activity, method, misuse);
      const [service, path, body] = portText;
      const line = {};
      Error.captureStackTrace(line, sendRequest);
      return send(method.toUpperCase(), service, path, body, line);
    };
  return Object.fromEntries(
    METHODS.map((method) => [method, createMethod(method)]),
  ) as unknown as HttpClient;
}

function createTimeoutError(): Error {
  const message = `no response within ${TIMEOUT_MS / 1_000} s (use fetch to set another timeout)`;
  return Object.assign(new Error(message), { code: 'ETIMEDOUT' });
}

/**
 * Ends the run. The promise never settles, because a `catch` would mistake a rejection for a failed
 * request.
 */
function rejectMisuse(
  { machine: { host } }: NodeActivity,
  method: string,
  { argument, fix }: HttpMisuse,
): Promise<never> {
  const { line } = findCaller();
  const where = line === null ? '' : ` at ${line}`;
  host.simulation.limits.reject({
    node: host.name,
    feature: `http.${method} with ${argument}`,
    message: `${host.name} called http.${method} with ${argument}${where}. ${fix}`,
  });
  return new Promise(() => undefined);
}

/** The zlib function for each `content-encoding`. */
const DECOMPRESSORS = {
  gzip: 'gunzipSync',
  deflate: 'inflateSync',
  br: 'brotliDecompressSync',
} as const;

function parseResponse(
  { statusCode = 0, headers }: nodeHttp.IncomingMessage,
  bytes: Buffer,
  zlib: typeof nodeZlib,
): HttpAnswer {
  const packed = headers['content-encoding'] as keyof typeof DECOMPRESSORS | undefined;
  const unpack = packed === undefined ? undefined : DECOMPRESSORS[packed];
  const text = (unpack === undefined ? bytes : zlib[unpack](bytes)).toString();
  const annotate = Object.entries(headers).map(([name, value]) => [name, String(value)] as const);
  return {
    status: statusCode,
    headers: Object.fromEntries(annotate),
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
