import type * as nodeHttp from 'node:http';
import type * as nodeTimers from 'node:timers';
import type * as nodeZlib from 'node:zlib';

import type { NodeEnv, NodeProgram } from '../../sim/engine/env.ts';
import type { NodeHost } from '../../sim/engine/node-host.ts';
import { isCalled } from '../../sim/engine/node-env.ts';
import type { RandomStream } from '../../sim/engine/random.ts';
import { findCaller } from './caller.ts';
import { findHttpMisuse, type HttpMisuse } from './built-ins/http-arguments.ts';
import type { Machines } from './machines.ts';
import { getActivity, type NodeActivity } from './node-activity.ts';
import { serviceProcess } from './service-process.ts';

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

type Ask = (service: string, path: string, body?: unknown) => Promise<HttpAnswer>;

/**
 * Sends HTTP requests to a service by name, such as `web` or `web:8080`. Each request goes to a
 * random replica and, by default, to its first listening port. A request rejects if no response
 * arrives within 30 simulated seconds.
 */
export interface HttpClient {
  readonly get: Ask;
  readonly post: Ask;
  readonly put: Ask;
  readonly patch: Ask;
  readonly delete: Ask;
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
export function clientProcess<Doors>(
  machines: Machines,
  env: NodeEnv,
  body: (doors: Doors, open: (file: string) => unknown) => unknown,
  doorsOf: (http: HttpClient) => Doors,
): NodeProgram {
  const activity = getActivity(machines.tcp.machineOf(env.id));
  return serviceProcess(machines, env, {
    entry: `${process.cwd()}/${env.name}`,
    main: async (load, open) => {
      const ports = new Map<string, number>();
      const choice = env.random('replicas');
      const resolve = (asked: string, path: string): Destination => {
        const [service, given] = asked.split(':') as [string, string?];
        const { id, name } = replicaOf(machines, service, choice, activity);
        if (given === undefined)
          ports.set(name, machines.tcp.machineOf(id).ports[0] ?? ports.get(name) ?? HTTP_PORT);
        return { node: id, url: new URL(path, `http://${name}:${given ?? ports.get(name)!}`).href };
      };
      const advise = (url: string): string => portAdvice(machines, url);
      const abandon = (port: number | undefined): void => {
        abandonRequest(machines, activity, port);
      };
      try {
        await body(doorsOf(httpClient({ load, activity, resolve, advise, abandon })), open);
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
function portAdvice({ tcp }: Machines, url: string): string {
  const { hostname, port } = new URL(url);
  const host = tcp.simulation.hosts.find(({ name }) => name.toLowerCase() === hostname);
  if (host === undefined || host.program === null) return '';
  const { ports } = tcp.machineOf(host.id);
  const asked = port === '' ? HTTP_PORT : Number(port);
  if (ports.includes(asked)) return '';
  const where = ports.length === 0 ? 'on no port' : `on ${ports.join(', ')}`;
  return `: ${host.name} listens ${where}, not on ${asked}`;
}

/** Returns the node with this name, or a random one of its numbered replicas. */
function replicaOf(
  { tcp }: Machines,
  service: string,
  choice: RandomStream,
  activity: NodeActivity,
): NodeHost {
  const { hosts } = tcp.simulation;
  const own = hosts.find(({ name }) => name === service);
  if (own !== undefined) return own;
  const replicas = hosts.filter(({ name }) => isCalled(name, service));
  if (replicas.length > 0) return choice.pick(replicas);
  activity.unknownHosts.add(service);
  throw new Error(
    `unknown service '${service}'. Available names: ${hosts.map(({ name }) => name).join(', ')}`,
  );
}

/**
 * Adds the request to the error's message, and replaces Node's internal stack with the caller's.
 */
function told(error: Error, asked: string, line: { readonly stack?: string }): Error {
  error.message = `${asked}: ${error.message}`;
  error.stack = `${error.name}: ${error.message}\n${(line.stack ?? '').replace(/^.*\n/, '')}`;
  return error;
}

/**
 * Uses `node:http` with one connection per request, because `fetch` and the handling of idle
 * connections differ between Node.js releases.
 */
function httpClient({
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
  const ask = (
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
        reject(told(error, `${method} ${service} ${path}`, line));
      };
      const asked = request(url, { method, agent, headers }, (response) => {
        const parts: Buffer[] = [];
        response.on('data', (part: Buffer) => {
          parts.push(part);
        });
        response.on('error', fail);
        response.on('end', () => {
          timers.clearTimeout(timer);
          try {
            resolve(answerOf(response, Buffer.concat(parts), zlib));
          } catch (error) {
            fail(error as Error);
          }
        });
      });
      let isConnected = false;
      asked.once('socket', (socket) => socket.once('connect', () => (isConnected = true)));
      const timer = timers.setTimeout(() => {
        const error = createTimeoutError();
        if (!isConnected) {
          asked.destroy(error);
          return;
        }
        // The connection stays open, so that `no-hung-requests` can still detect the hung request.
        abandon(asked.socket?.localPort);
        fail(error);
      }, TIMEOUT_MS);
      asked.on('error', (error: NodeJS.ErrnoException) => {
        if (!isConnected) activity.unsent.push({ peer: node, method, path, status: null });
        if (error.code === 'ECONNREFUSED') error.message += advise(url);
        fail(error);
      });
      asked.end(json);
    });
  };
  const askAs = (method: string): Ask =>
    function asking(...given) {
      const misuse = findHttpMisuse(method, given);
      if (misuse !== null) return rejectMisuse(activity, method, misuse);
      const [service, path, body] = given;
      const line = {};
      Error.captureStackTrace(line, asking);
      return ask(method.toUpperCase(), service, path, body, line);
    };
  return Object.fromEntries(
    METHODS.map((method) => [method, askAs(method)]),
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
const UNPACK = {
  gzip: 'gunzipSync',
  deflate: 'inflateSync',
  br: 'brotliDecompressSync',
} as const;

function answerOf(
  { statusCode = 0, headers }: nodeHttp.IncomingMessage,
  bytes: Buffer,
  zlib: typeof nodeZlib,
): HttpAnswer {
  const packed = headers['content-encoding'] as keyof typeof UNPACK | undefined;
  const unpack = packed === undefined ? undefined : UNPACK[packed];
  const text = (unpack === undefined ? bytes : zlib[unpack](bytes)).toString();
  const told = Object.entries(headers).map(([name, value]) => [name, String(value)] as const);
  return {
    status: statusCode,
    headers: Object.fromEntries(told),
    body: bodyOf(text, headers['content-type']),
  };
}

/**
 * Also parses bodies without a `content-type`, because many small services send JSON without one.
 */
function bodyOf(text: string, type: string | undefined): unknown {
  if (text === '' || (type !== undefined && !/\bjson\b/.test(type))) return text;
  try {
    return JSON.parse(text) as unknown;
  } catch (error) {
    if (type === undefined) return text;
    throw error;
  }
}
