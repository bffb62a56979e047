import { FLAG, FRAME, FrameReader, PREFACE, stripPadding, type Frame } from '../http2/frames.ts';
import { CompressionError, HeaderDecoder } from '../http2/header-codec.ts';
import { appendBody, createMessage, type Exchange, type HttpMessage } from './exchange.ts';

const PRIORITY_BYTES = 5;
const PROMISED_STREAM_BYTES = 4;

type Headers = ReadonlyMap<string, string>;

/** Returns whether these bytes start with the preface, or `maybe` if they are too few to tell. */
export function recognizeHttp2(start: Buffer): boolean | 'maybe' {
  const known = start.subarray(0, PREFACE.length);
  return known.equals(PREFACE) || (known.equals(PREFACE.subarray(0, known.length)) && 'maybe');
}

/** Pairs HTTP/2 requests with their responses. The first bytes must contain the whole preface. */
export class Http2Exchanges {
  readonly #open = new Map<number, Exchange>();
  readonly #requests: HeaderStream;
  readonly #responses: HeaderStream;
  #prefaceBytes = PREFACE.length;

  constructor(onRequest: (exchange: Exchange, headers: Headers) => void) {
    this.#requests = new HeaderStream((stream, headers) => {
      const method = headers.get(':method');
      if (method === undefined) return;
      const exchange: Exchange = { method, path: headers.get(':path') ?? '', status: null };
      this.#open.set(stream, exchange);
      onRequest(exchange, headers);
      keepHeaders(exchange.request, headers);
    });
    this.#responses = new HeaderStream((stream, headers) => {
      const exchange = this.#open.get(stream);
      if (exchange === undefined) return;
      const status = Number(headers.get(':status'));
      if (status >= 200) exchange.status = status;
      const maxBytes = exchange.maxResponseBytes ?? exchange.request?.maxBytes;
      if (maxBytes !== undefined && exchange.status !== null)
        keepHeaders((exchange.response ??= createMessage(maxBytes)), headers);
      if (headers.has('grpc-status')) exchange.grpcStatus = Number(headers.get('grpc-status'));
    });
  }

  sent(bytes: Buffer): void {
    const frames = this.#requests.push(bytes.subarray(this.#prefaceBytes));
    this.#prefaceBytes = 0;
    for (const frame of frames) {
      keepData(this.#open.get(frame.stream)?.request, frame);
      if (frame.type === FRAME.reset) this.#reset(frame.stream);
    }
  }

  received(bytes: Buffer): void {
    for (const frame of this.#responses.push(bytes)) {
      keepData(this.#open.get(frame.stream)?.response, frame);
      if (frame.type === FRAME.reset) this.#reset(frame.stream);
      else if (endsStream(frame)) this.#open.delete(frame.stream);
    }
  }

  #reset(stream: number): void {
    const exchange = this.#open.get(stream);
    if (exchange?.request !== undefined) exchange.isReset = true;
    this.#open.delete(stream);
  }
}

function endsStream({ type, flags }: Frame): boolean {
  return (type === FRAME.data || type === FRAME.headers) && (flags & FLAG.endStream) !== 0;
}

function keepHeaders(message: HttpMessage | undefined, headers: Headers): void {
  if (message === undefined) return;
  for (const [name, value] of headers) if (!name.startsWith(':')) message.headers[name] = value;
}

function keepData(message: HttpMessage | undefined, frame: Frame): void {
  if (message === undefined) return;
  if (frame.type === FRAME.data) appendBody(message, stripPadding(frame) ?? Buffer.alloc(0));
  message.isComplete ||= endsStream(frame);
}

/** Decodes the header blocks in one direction of a connection. */
class HeaderStream {
  readonly #frames = new FrameReader();
  readonly #decoder = new HeaderDecoder();
  readonly #onHeaders: (stream: number, headers: Headers) => void;
  #block: Buffer[] = [];

  constructor(onHeaders: (stream: number, headers: Headers) => void) {
    this.#onHeaders = onHeaders;
    // The real receiver enforces the table size.
    this.#decoder.limit = Infinity;
  }

  /** Returns the frames that these bytes complete. */
  push(bytes: Buffer): Frame[] {
    this.#frames.push(Buffer.from(bytes));
    const frames: Frame[] = [];
    for (let frame = this.#frames.next(); frame !== null; frame = this.#frames.next()) {
      frames.push(frame);
      const fragment = extractFragment(frame);
      if (fragment === null) continue;
      this.#block.push(fragment);
      if ((frame.flags & FLAG.endHeaders) !== 0) this.#decode(frame.stream);
    }
    return frames;
  }

  #decode(stream: number): void {
    const block = Buffer.concat(this.#block);
    this.#block = [];
    try {
      this.#onHeaders(stream, new Map(this.#decoder.decode(block).headers));
    } catch (error) {
      // Ignore a decoding error, since the real receiver will close the connection.
      if (!(error instanceof CompressionError)) throw error;
    }
  }
}

function extractFragment(frame: Frame): Buffer | null {
  const { type, flags, payload } = frame;
  if (type === FRAME.continuation) return payload;
  if (type === FRAME.pushPromise)
    return stripPadding(frame)?.subarray(PROMISED_STREAM_BYTES) ?? null;
  if (type !== FRAME.headers) return null;
  return stripPadding(frame)?.subarray((flags & FLAG.priority) === 0 ? 0 : PRIORITY_BYTES) ?? null;
}
