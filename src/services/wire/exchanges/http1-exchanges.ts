// The HTTP/1 parser of the stubs and of all observers. Node's own is a private API.
// @standard RFC 9112

import { appendBody, createMessage, type Exchange, type HttpMessage } from './exchange.ts';

const REQUEST_LINE = /^([A-Z-]+) (\S+) HTTP\/1\.[01]\r\n/;
const INCOMPLETE_REQUEST_LINE = /^[A-Z-]*(?: \S*(?: [HTP/1.0]*\r?)?)?$/;
const STATUS_LINE = /^HTTP\/1\.[01] (\d{3})/;
const MAX_HEAD_BYTES = 1 << 20;

/** Receives a start line, and returns the message to fill in. Null means that it is invalid. */
type HeadListener = (line: string) => {
  readonly message?: HttpMessage | undefined;
  /** The length of the body in bytes, whatever the headers say. */
  readonly length?: number;
  /** The length if the headers state none. Infinity means until the end of the connection. */
  readonly defaultLength?: number;
} | null;

/** Returns whether these bytes start an HTTP/1 request, or `maybe` if they are too few to tell. */
export function recognizeHttp1(start: Buffer): boolean | 'maybe' {
  const text = start.toString('latin1', 0, MAX_HEAD_BYTES);
  return REQUEST_LINE.test(text) || (INCOMPLETE_REQUEST_LINE.test(text) && 'maybe');
}

/** Pairs HTTP/1 requests with their responses. */
export class Http1Exchanges {
  readonly #onRequest: (exchange: Exchange) => void;
  readonly #pending: Exchange[] = [];
  readonly #requests = new MessageParser((line) => this.#readRequest(line));
  readonly #responses = new MessageParser((line) => this.#readResponse(line));
  #isUpgraded = false;

  constructor(onRequest: (exchange: Exchange) => void) {
    this.#onRequest = onRequest;
  }

  /** Whether the connection has switched to another protocol. */
  get isUpgraded(): boolean {
    return this.#isUpgraded;
  }

  /** The first line from the client that violates the protocol. Nothing after it is read. */
  get invalidLine(): string | null {
    return this.#requests.invalidLine;
  }

  get isWaiting(): boolean {
    return !this.#isUpgraded && (this.#pending.length > 0 || this.#responses.isInBody);
  }

  sent(bytes: Buffer): void {
    if (!this.#isUpgraded) this.#requests.push(bytes);
  }

  received(bytes: Buffer): void {
    if (!this.#isUpgraded) this.#responses.push(bytes);
  }

  #readRequest(line: string): ReturnType<HeadListener> {
    const [, method, path] = REQUEST_LINE.exec(`${line}\r\n`) ?? [];
    if (method === undefined || path === undefined) return null;
    const exchange: Exchange = { method, path, status: null };
    this.#pending.push(exchange);
    this.#onRequest(exchange);
    return { message: exchange.request };
  }

  #readResponse(line: string): ReturnType<HeadListener> {
    const status = Number(STATUS_LINE.exec(line)?.[1]);
    if (status < 200 && status !== 101) return { length: 0 };
    const exchange = Number.isNaN(status) ? undefined : this.#pending.shift();
    if (exchange === undefined) return null;
    const { method, request, maxResponseBytes } = exchange;
    exchange.status = status;
    if (request !== undefined)
      exchange.response = createMessage(maxResponseBytes ?? request.maxBytes);
    const message = exchange.response;
    this.#isUpgraded = status === 101 || (method === 'CONNECT' && status < 300);
    if (this.#isUpgraded) return { message, length: Infinity };
    if (method === 'HEAD' || status === 204 || status === 304) return { message, length: 0 };
    return { message, defaultLength: Infinity };
  }
}

/** Parses the messages in one direction of a connection (RFC 9112). It drops their trailers. */
class MessageParser {
  invalidLine: string | null = null;
  readonly #onHead: HeadListener;
  #message: HttpMessage | undefined;
  #expects: 'head' | 'chunk-size' | 'chunk-end' | 'trailer' = 'head';
  /** The bytes that remain of the body or of the chunk. */
  #missingBytes = 0;
  #rest: Buffer = Buffer.alloc(0);

  constructor(onHead: HeadListener) {
    this.#onHead = onHead;
  }

  get isInBody(): boolean {
    return this.#missingBytes > 0 || this.#expects !== 'head' || this.invalidLine !== null;
  }

  push(bytes: Buffer): void {
    if (this.invalidLine !== null) return;
    let rest = this.#rest.length === 0 ? bytes : Buffer.concat([this.#rest, bytes]);
    for (;;) {
      const content = rest.subarray(0, Math.min(this.#missingBytes, rest.length));
      rest = rest.subarray(content.length);
      this.#missingBytes -= content.length;
      if (this.#message !== undefined) {
        if (content.length > 0) appendBody(this.#message, content);
        // A body without a length ends with the connection, so any part of it may be the whole.
        this.#message.isComplete = !this.isInBody || this.#missingBytes === Infinity;
      }
      const delimiter = this.#expects === 'head' ? '\r\n\r\n' : '\r\n';
      const end = rest.indexOf(delimiter);
      if (end < 0) break;
      const text = rest.toString('latin1', 0, end);
      this.invalidLine = this.#expects === 'head' ? this.#readHead(text) : this.#readLine(text);
      if (this.invalidLine !== null) return;
      rest = rest.subarray(end + delimiter.length);
    }
    if (rest.length > MAX_HEAD_BYTES) this.invalidLine = '';
    // Copy the bytes, because the process may reuse its buffer.
    this.#rest = Buffer.from(rest);
  }

  /** Returns the line that is invalid, if any. */
  #readHead(head: string): string | null {
    const [first = '', ...lines] = head.split('\r\n');
    const found = this.#onHead(first);
    if (found === null) return first;
    this.#message = found.message;
    const headers = found.message?.headers ?? {};
    for (const line of lines) {
      const colon = line.indexOf(':');
      if (colon < 1) return line;
      const [name, value] = [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()];
      headers[name] = Object.hasOwn(headers, name) ? `${headers[name]!}, ${value}` : value;
    }
    const { 'content-length': length, 'transfer-encoding': encoding = '' } = headers;
    if (found.length !== undefined) this.#missingBytes = found.length;
    else if (/chunked/i.test(encoding)) this.#expects = 'chunk-size';
    else if (length === undefined) this.#missingBytes = found.defaultLength ?? 0;
    else if (/^\d{1,15}$/.test(length)) this.#missingBytes = Number(length);
    else return `content-length: ${length}`;
    return null;
  }

  /** Reads a line of a chunked body. Returns it if it is invalid. */
  #readLine(line: string): string | null {
    if (this.#expects === 'chunk-size') {
      if (!/^[\da-f]/i.test(line)) return line;
      this.#missingBytes = Number.parseInt(line, 16);
      this.#expects = this.#missingBytes === 0 ? 'trailer' : 'chunk-end';
    } else if (line === '') this.#expects = this.#expects === 'trailer' ? 'head' : 'chunk-size';
    else if (this.#expects === 'chunk-end') return line;
    return null;
  }
}
