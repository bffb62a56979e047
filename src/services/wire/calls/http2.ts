import type { Call, CallDecoder, CallSink, HttpCall, RequestMeaning } from '../../../sim/index.ts';
import { createMessage, type Exchange, type HttpMessage } from '../exchanges/exchange.ts';
import { getGrpcStatusName } from '../exchanges/grpc-status.ts';
import { Http2Exchanges, recognizeHttp2 } from '../exchanges/http2-exchanges.ts';
import { listStrings } from '../protobuf.ts';
import { formatBytes, joinWords, MAX_BODY_LENGTH, shorten } from './call-text.ts';
import { addPassword, addRequestCredentials } from './credentials.ts';
import { findMessageMeaning, findMethodMeaning } from './grpc-meaning.ts';
import { describeExchange, keepMessages, updateRequest, updateResponse } from './http.ts';
import { MessageBuffer, type WireProtocol } from './wire-protocol.ts';

const GRPC_HEADER_BYTES = 5;

export const HTTP2: WireProtocol = {
  recognize: recognizeHttp2,
  createDecoder: (sink, isSecure) => new Http2Decoder(sink, isSecure),
};

class Http2Decoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #isSecure: boolean;
  /** The value is null until the headers of the request have been stored. */
  readonly #open = new Map<Exchange, Call | GrpcStream | null>();
  readonly #reader = new Http2Exchanges((exchange, headers) => {
    // Each message of a gRPC stream is decoded.
    if (isGrpc(headers.get('content-type'))) exchange.request = createMessage();
    else keepMessages(exchange, this.#sink);
    this.#open.set(exchange, null);
  });

  constructor(sink: CallSink, isSecure: boolean) {
    this.#sink = sink;
    this.#isSecure = isSecure;
  }

  fromClient(bytes: Buffer): void {
    this.#reader.sent(bytes);
    for (const [exchange, known] of this.#open) {
      const stream = known ?? this.#begin(exchange);
      if (stream instanceof GrpcStream) stream.readRequests();
      else updateRequest(stream);
      if (exchange.isReset !== true) continue;
      this.#open.delete(exchange);
      this.#sink.abandon(stream instanceof GrpcStream ? stream.call : stream);
    }
  }

  #begin(exchange: Exchange): Call | GrpcStream {
    const http = Object.assign(exchange, { version: 2 as const, isSecure: this.#isSecure });
    addRequestCredentials(http, this.#sink);
    const stream = isGrpc(exchange.request?.headers['content-type'])
      ? new GrpcStream(this.#sink, http)
      : this.#sink.add(describeExchange(http));
    this.#open.set(exchange, stream);
    return stream;
  }

  fromServer(bytes: Buffer): void {
    this.#reader.received(bytes);
    for (const [exchange, stream] of this.#open) {
      if (stream === null) continue;
      const isOver =
        stream instanceof GrpcStream
          ? stream.readResponses()
          : updateResponse(this.#sink, stream, exchange);
      if (isOver || exchange.isReset === true) this.#open.delete(exchange);
      if (!isOver && exchange.isReset === true) {
        if (stream instanceof GrpcStream) stream.finish('RST_STREAM', true);
        else this.#sink.answer(stream, 'RST_STREAM', true);
      }
    }
  }
}

/**
 * One gRPC call. On a stream, each further message of the client is a call without a response, and
 * each further message of the server is a push.
 */
class GrpcStream {
  readonly call: Call;
  readonly #sink: CallSink;
  readonly #exchange: Exchange;
  readonly #requests = new GrpcMessages();
  readonly #responses = new GrpcMessages();
  #firstResponse: string | null = null;
  #isAnswered = false;

  constructor(sink: CallSink, exchange: HttpCall) {
    this.#sink = sink;
    this.#exchange = exchange;
    const text = exchange.path.slice(1);
    this.call = sink.add({
      protocol: 'grpc',
      text,
      pattern: text,
      command: `POST ${exchange.path}`,
      http: exchange,
      ...findMethodMeaning(text),
    });
  }

  readRequests(): void {
    for (const message of this.#requests.take(this.#exchange.request)) {
      // @standard etcd's API: the user, and then the password
      if (this.call.text === 'etcdserverpb.Auth/Authenticate')
        addPassword(listStrings(message)[1]?.toString());
      const body = formatMessage(message);
      const meaning = findMessageMeaning(this.call.text, message);
      const { effect, routine } = this.call;
      if (this.call.body === null) Object.assign(this.call, { body }, meaning);
      else this.#addMessage('request', body, { effect, routine, ...meaning });
    }
  }

  /** Returns whether the stream has ended. */
  readResponses(): boolean {
    const { request, response, grpcStatus = 0 } = this.#exchange;
    for (const body of this.#responses.take(response).map(formatMessage)) {
      const isFirst = this.#firstResponse === null;
      const text = (this.#firstResponse ??= joinWords('OK', body));
      if (isFirst && request?.isComplete === true) this.#sink.beginAnswer(this.call, text);
      else if (!this.#isAnswered) this.finish(text, false);
      if (!isFirst) this.#addMessage('push', body, { routine: this.call.routine });
    }
    if (response?.isComplete !== true) return false;
    const status = getGrpcStatusName(grpcStatus);
    const message = (response.headers['grpc-message'] ?? '').replaceAll('%20', ' ');
    if (grpcStatus === 0) this.finish(this.#firstResponse ?? status, false);
    else this.finish(joinWords(status, message), true);
    return true;
  }

  finish(text: string, isError: boolean): void {
    if (!this.#isAnswered) this.#sink.answer(this.call, text, isError);
    else if (isError) this.#addMessage('push', text);
    this.#isAnswered = true;
  }

  #addMessage(kind: 'request' | 'push', body: string, meaning: RequestMeaning = {}): void {
    const text = `${this.call.text} ${kind === 'push' ? 'event' : 'message'}`;
    const description = { kind, text, pattern: text, body, expectsResponse: false };
    this.#sink.add({ protocol: 'grpc', ...description, ...meaning });
  }
}

function measureMessage(start: Buffer): number | null {
  return start.length < GRPC_HEADER_BYTES ? null : GRPC_HEADER_BYTES + start.readUInt32BE(1);
}

/** Splits one direction of a stream into its messages. */
class GrpcMessages {
  readonly #buffer = new MessageBuffer(measureMessage);
  #chunkCount = 0;

  /** Returns the messages that are complete since the last call. */
  take(body: HttpMessage | undefined): Buffer[] {
    const chunks = body?.chunks.slice(this.#chunkCount) ?? [];
    this.#chunkCount += chunks.length;
    return chunks.flatMap((chunk) =>
      Array.from(this.#buffer.push(chunk), (bytes) => bytes.subarray(GRPC_HEADER_BYTES)),
    );
  }
}

function isGrpc(contentType: string | undefined): boolean {
  // @standard gRPC over HTTP/2
  return contentType?.startsWith('application/grpc') === true;
}

/** Without a schema, only the strings are readable. */
function formatMessage(message: Buffer): string {
  const strings = listStrings(message).map((string) => formatBytes(string, MAX_BODY_LENGTH));
  return shorten(strings.join(' '), MAX_BODY_LENGTH);
}
