// Overview: HTTP stubs for third-party APIs. A stub matches routes, records requests, and can
// inject latency, errors and lost responses.
// @standard RFC 9110, RFC 9112 and IANA's media types

import { STATUS_CODES } from 'node:http';

import {
  ANY_ADDRESS,
  getMockErrors,
  PRINT,
  readDateMs,
  type MockError,
  type NodeEnv,
  type NodeProgram,
  type RandomStream,
  type SimulatedTcp,
  type TcpEnd,
} from '../../../sim/index.ts';
import { createMessage, Http1Exchanges, type Exchange } from '../../wire/index.ts';
import { Connection } from '../connection.ts';
import {
  matchRoute,
  type HttpAnswer,
  type HttpRequest,
  type HttpRoutes,
  type HttpRecord,
} from './routes.ts';
import { TlsHandshake } from './tls-handshake.ts';

/** The latency, failure rates and port of an `http()` stub. */
export interface HttpOptions {
  /**
   * Delay in ms before the handler runs and responds: a fixed value, or a range to sample from.
   * Defaults to 5 to 50.
   */
  readonly latencyMs?: number | readonly [least: number, greatest: number];
  /**
   * Fraction of requests (0 to 1) that fail with 503 without running the handler. Defaults to 0.
   */
  readonly errorRate?: number;
  /**
   * Fraction of requests (0 to 1) whose handler runs but whose response is lost in a connection
   * reset. Defaults to 0.
   */
  readonly lostResponseRate?: number;
  /**
   * The routes that have no further effect when a request is repeated, such as
   * `['POST /oauth/token', 'POST /search']`. Their requests are not side effects.
   */
  readonly safeToRepeat?: readonly string[];
  /**
   * The header, or a field such as `body.eventId`, by which the API recognizes a repeated request.
   * Defaults to `Idempotency-Key` or `X-Idempotency-Key`.
   */
  readonly idempotencyKey?: string;
  /** Port to listen on, in addition to 443. Each accepts both HTTP and HTTPS. Defaults to 80. */
  readonly port?: number;
}

export interface HttpSettings {
  readonly latencyMs: readonly [least: number, greatest: number];
  readonly errorRate: number;
  readonly lostResponseRate: number;
  readonly safeToRepeat: readonly string[];
  readonly port: number;
}

const HTTPS_PORT = 443;
const HTTP2_PREFACE = 'PRI * HTTP/2.0';
const STUB_SERVICE_ADVICE = 'Write this stub as a regular service with an `entry` file.';
const CONTINUE = Buffer.from('HTTP/1.1 100 Continue\r\n\r\n');
const BACKLOG = 511;
const TIMER = 'answers ';
const UNAVAILABLE: HttpAnswer = { status: 503, body: { error: 'service unavailable' } };

interface Client {
  readonly end: TcpEnd;
  readonly reader: Http1Exchanges;
  /** The requests that have not been handled. Only the last one can be incomplete. */
  readonly requests: Exchange[];
  /** The last request that got a `100 Continue`. */
  continued?: Exchange;
  connection: Connection | null;
  /** Requests on one connection are handled sequentially. */
  isBusy: boolean;
}

/** One incarnation of an HTTP stub for a third-party API. Its request records survive restarts. */
export class HttpServer implements NodeProgram {
  readonly #tcp: SimulatedTcp;
  readonly #env: NodeEnv;
  readonly #routes: HttpRoutes;
  readonly #settings: HttpSettings;
  readonly #records: HttpRecord[];
  readonly #random: RandomStream;
  readonly #inFlight = new Map<
    string,
    { readonly client: Client; readonly raw: Exchange; readonly fault: MockError | undefined }
  >();
  #count = 0;

  constructor(
    tcp: SimulatedTcp,
    env: NodeEnv,
    routes: HttpRoutes,
    settings: HttpSettings,
    records: HttpRecord[],
  ) {
    this.#tcp = tcp;
    this.#env = env;
    this.#routes = routes;
    this.#settings = settings;
    this.#records = records;
    this.#random = env.random('http');
  }

  onStart(): void {
    const machine = this.#tcp.machineOf(this.#env.id);
    for (const port of new Set([this.#settings.port, HTTPS_PORT]))
      machine.listen({ address: ANY_ADDRESS, port }, BACKLOG, (end) => {
        this.#accept(end);
      });
  }

  #accept(end: TcpEnd): void {
    const requests: Exchange[] = [];
    const reader = new Http1Exchanges((exchange) => {
      exchange.request = createMessage();
      requests.push(exchange);
    });
    const client: Client = { end, reader, requests, connection: null, isBusy: false };
    const handshake = new TlsHandshake();
    const connection: Connection = new Connection(end, {
      acceptsTls: true,
      received: (bytes) => {
        reader.sent(handshake.read(bytes, connection));
        this.#readNextRequest(client);
      },
      // A request that was already received is still handled.
      closed: () => (client.connection = null),
    });
    client.connection = connection;
  }

  onTimer(name: string): void {
    const { client, raw, fault } = this.#inFlight.get(name)!;
    this.#inFlight.delete(name);
    // A request is refused if a fault was active when it arrived, or is now.
    this.#serve(client, raw, fault ?? this.#findFault(client));
    client.isBusy = false;
    this.#readNextRequest(client);
  }

  #readNextRequest(client: Client): void {
    if (client.isBusy) return;
    const { reader, requests, connection } = client;
    const [raw] = requests;
    const { headers = {}, isComplete = false } = raw?.request ?? {};
    if (isComplete) {
      if (headers['upgrade']?.toLowerCase() === 'websocket')
        connection?.reject('WebSockets', STUB_SERVICE_ADVICE);
      client.isBusy = true;
      this.#count += 1;
      const name = `${TIMER}${this.#count}`;
      this.#inFlight.set(name, { client, raw: requests.shift()!, fault: this.#findFault(client) });
      const [minMs, maxMs] = this.#settings.latencyMs;
      this.#env.setTimer(name, this.#random.between(minMs * 1_000, maxMs * 1_000));
    } else if (reader.invalidLine !== null) {
      if (reader.invalidLine === HTTP2_PREFACE) connection?.reject('HTTP/2', STUB_SERVICE_ADVICE);
      connection?.write(encodeResponse({ status: 400, body: 'bad request' }, true));
      connection?.end();
    } else if (client.continued !== raw && /100-continue/i.test(headers['expect'] ?? '')) {
      client.continued = raw!;
      connection?.write(CONTINUE);
    }
  }

  #serve({ connection, end }: Client, raw: Exchange, fault: MockError | undefined): void {
    const { headers, chunks } = raw.request!;
    const [path = '', search = ''] = raw.path.split('?');
    const found = matchRoute(Object.keys(this.#routes), raw.method, path);
    const request: HttpRequest = {
      method: raw.method,
      path,
      params: found?.params ?? {},
      query: Object.fromEntries(new URLSearchParams(search)),
      headers,
      body: parseBody(headers['content-type'] ?? '', Buffer.concat(chunks).toString()),
    };
    const { errorRate, lostResponseRate, safeToRepeat } = this.#settings;
    const { hasReliableMocks, originUs } = this.#tcp.simulation;
    // A random failure of the set-up would end the whole campaign.
    const scale = hasReliableMocks || originUs === Infinity ? 0 : 1_000_000;
    // Both random values are always sampled, so that changing one rate does not affect the other's
    // outcomes.
    const fails = this.#random.chance(Math.round(errorRate * scale));
    const isLost = this.#random.chance(Math.round(lostResponseRate * scale));
    const refusal = fault !== undefined ? this.#refuse(fault) : fails ? UNAVAILABLE : null;
    const response = refusal ?? this.#callHandler(request, found?.route ?? null);
    const outcome = refusal !== null ? 'refused' : isLost ? 'answer lost' : 'answered';
    const atMs = readDateMs(this.#env);
    const status = response.status ?? 200;
    const { events } = this.#tcp.simulation.trace;
    const record: HttpRecord = {
      ...request,
      route: found?.route ?? null,
      atMs,
      event: events,
      status,
      outcome,
    };
    const clientEnd = this.#tcp.findClientEnd(end);
    const readBefore = clientEnd?.bytesRead ?? 0;
    // These properties are not enumerable, so that they do not appear when a record is printed or
    // compared.
    Object.defineProperties(record, {
      isHeard: { value: () => clientEnd !== null && clientEnd.bytesRead > readBefore },
      isSafeToRepeat: { value: matchRoute(safeToRepeat, raw.method, path) !== null },
    });
    this.#records.push(record);
    if (outcome === 'answer lost') {
      this.#print(`did ${raw.method} ${path}, and its answer gets lost`);
      connection?.reset();
      return;
    }
    const closes = /close/i.test(headers['connection'] ?? '');
    connection?.write(encodeResponse(response, closes, raw.method === 'HEAD'));
    if (closes) connection?.end();
  }

  #findFault({ end }: Client): MockError | undefined {
    return [...getMockErrors(this.#tcp.simulation)].findLast(({ scope }) =>
      scope.includes(end.peer, this.#env.id),
    );
  }

  #refuse({ status, retryAfterUs, retryAfterFormat, effect }: MockError): HttpAnswer {
    effect.count += 1;
    const waitS = retryAfterUs / 1_000_000;
    const dateS = Math.ceil(readDateMs(this.#env) / 1_000) + waitS;
    // eslint-disable-next-line determinism/no-ambient-clock, no-restricted-globals -- it only formats
    const date = new Date(dateS * 1_000).toUTCString();
    const retryAfter = retryAfterFormat === 'date' ? date : String(waitS);
    const error = STATUS_CODES[status]?.toLowerCase() ?? 'error';
    return { status, headers: { 'retry-after': retryAfter }, body: { error } };
  }

  #print(line: string): void {
    const { simulation } = this.#tcp;
    this.#env.log(() => line);
    simulation.record(PRINT, this.#env.id, -1, 0, simulation.digester.ofString(line), line);
  }

  #callHandler(request: HttpRequest, route: string | null): HttpAnswer {
    if (route === null)
      return { status: 404, body: { error: `no ${request.method} ${request.path}` } };
    const response = this.#routes[route]!;
    return typeof response === 'function' ? response(request) : response;
  }
}

function parseBody(type: string, text: string): unknown {
  if (type.includes('x-www-form-urlencoded')) return Object.fromEntries(new URLSearchParams(text));
  if (!type.includes('json')) return text;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return text;
  }
}

function encodeResponse(
  { status = 200, headers, body }: HttpAnswer,
  closes: boolean,
  isHead = false,
): Buffer {
  const isText = typeof body === 'string';
  const bytes = Buffer.from(body === undefined ? '' : isText ? body : JSON.stringify(body));
  const lines = {
    'content-type': isText ? 'text/plain; charset=utf-8' : 'application/json',
    ...headers,
    'content-length': String(bytes.length),
    connection: closes ? 'close' : 'keep-alive',
  };
  const head = Object.entries(lines).map(([name, value]) => `${name}: ${value}\r\n`);
  return Buffer.concat([
    Buffer.from(`HTTP/1.1 ${status} ${status < 400 ? 'OK' : 'Error'}\r\n${head.join('')}\r\n`),
    isHead ? Buffer.alloc(0) : bytes,
  ]);
}
