import {
  TurnDecoder,
  type Call,
  type CallDecoder,
  type CallDescription,
  type CallSink,
  type DataAccess,
  type HttpCall,
} from '../../../sim/index.ts';
import {
  createMessage,
  MAX_JSON_BYTES,
  type Exchange,
  type HttpMessage,
} from '../exchanges/exchange.ts';
import { Http1Exchanges, recognizeHttp1 } from '../exchanges/http1-exchanges.ts';
import { isSuccess } from '../exchanges/success.ts';
import { formatBytes, joinWords, maskIdentifiers, MAX_BODY_LENGTH } from './call-text.ts';
import { addRequestCredentials, addResponseCredentials } from './credentials.ts';
import { findOperation } from './http-operation.ts';
import { WebSocketDecoder } from './websocket.ts';
import type { WireProtocol } from './wire-protocol.ts';

/** @standard RFC 9110, section 9.2.1 */
export const SAFE_METHODS: readonly string[] = ['GET', 'HEAD', 'OPTIONS', 'TRACE'];
/** A connection keeps whole requests, so that they can be sent again, until it has carried this much. */
const MAX_KEPT_BYTES = 4 * 1024 * 1024;

export const HTTP1: WireProtocol = {
  recognize: recognizeHttp1,
  createDecoder: (sink, isSecure) => new Http1Decoder(sink, isSecure),
};

class Http1Decoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #isSecure: boolean;
  readonly #open = new Map<Exchange, Call>();
  /** The reader announces a request before it has stored the headers. */
  readonly #unsearched: HttpCall[] = [];
  readonly #reader = new Http1Exchanges((exchange) => {
    keepMessages(exchange, this.#sink, MAX_KEPT_BYTES - this.#sentBytes);
    const http = Object.assign(exchange, { version: 1 as const, isSecure: this.#isSecure });
    this.#open.set(exchange, this.#sink.add(describeExchange(http)));
    this.#unsearched.push(http);
  });
  /** Takes over after an upgrade or a CONNECT. */
  #successor: CallDecoder | null = null;
  #sentBytes = 0;

  constructor(sink: CallSink, isSecure: boolean) {
    this.#sink = sink;
    this.#isSecure = isSecure;
  }

  fromClient(bytes: Buffer): void {
    this.#successor?.fromClient(bytes);
    this.#reader.sent(bytes);
    this.#sentBytes += bytes.length;
    for (const http of this.#unsearched.splice(0)) addRequestCredentials(http, this.#sink);
    for (const call of this.#open.values()) updateRequest(call);
  }

  fromServer(bytes: Buffer): void {
    this.#successor?.fromServer(bytes);
    this.#reader.received(bytes);
    for (const [exchange, call] of this.#open) {
      const { response } = exchange;
      const isUpgrade = this.#reader.isUpgraded && this.#open.size === 1;
      const rest = isUpgrade ? (response?.chunks.splice(0) ?? []) : [];
      if (!updateResponse(this.#sink, call, exchange)) return;
      this.#open.delete(exchange);
      if (!isUpgrade) continue;
      const isWebSocket = response?.headers['upgrade']?.toLowerCase() === 'websocket';
      this.#successor = new (isWebSocket ? WebSocketDecoder : TurnDecoder)(this.#sink);
      for (const chunk of rest) this.#successor.fromServer(chunk);
    }
  }
}

/** Makes the reader fill in the messages. A check needs only the start of a large one. */
export function keepMessages(exchange: Exchange, sink: CallSink, maxRequestBytes = 0): void {
  const maxBytes = sink.keepsBodies ? Infinity : MAX_JSON_BYTES;
  exchange.request = createMessage(Math.max(maxBytes, maxRequestBytes));
  exchange.maxResponseBytes = sink.judge === undefined ? maxBytes : Infinity;
}

export function describeExchange(http: HttpCall): CallDescription {
  const { method, path } = http;
  const pattern = `${method} ${maskIdentifiers(path.split('?', 1)[0]!)}`;
  const isSafe = SAFE_METHODS.includes(method);
  const mode = isSafe ? 'read' : method === 'DELETE' ? 'delete' : 'update';
  const data: DataAccess[] = [{ mode, table: null, key: path }];
  const effect = isSafe ? 'read' : 'write';
  return { protocol: 'http', text: `${method} ${path}`, pattern, effect, data, http };
}

/** Records what the body says, once it is complete. */
export function updateRequest(call: Call): void {
  const { http } = call;
  if (call.body !== null || http?.request?.isComplete !== true) return;
  if (http.request.chunks.length > 0) call.body = formatBody(http.request);
  const operation = findOperation(http);
  if (operation === null) return;
  http.operation = operation.name;
  if (operation.isQuery) call.effect = 'read';
}

/** Records as much of the response as has been sent. Returns whether that is all of it. */
export function updateResponse(sink: CallSink, call: Call, exchange: Exchange): boolean {
  const { status, response } = exchange;
  if (status === null || response === undefined) return false;
  if (call.answered === null) addResponseCredentials(response.headers);
  const succeeded = sink.judge?.(exchange);
  if (succeeded !== undefined) exchange.succeeded = succeeded;
  const isError = !isSuccess(exchange);
  if (response.isComplete)
    sink.answer(call, joinWords(String(status), formatBody(response)), isError);
  else sink.beginAnswer(call, String(status), isError);
  return response.isComplete;
}

function formatBody({ chunks, length }: HttpMessage): string {
  return formatBytes(Buffer.concat(chunks), MAX_BODY_LENGTH, length);
}
