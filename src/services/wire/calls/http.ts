import type { Call } from '../../../sim/calls/call.ts';
import type { CallDecoder, CallSink } from '../../../sim/calls/call-decoder.ts';
import { createMessage, type Exchange, type HttpMessage } from '../exchanges/exchange.ts';
import { Http1Exchanges, recognizeHttp1 } from '../exchanges/http1-exchanges.ts';
import { formatBytes, joinWords, maskIdentifiers, MAX_BODY_LENGTH } from './call-text.ts';
import type { WireProtocol } from './wire-protocol.ts';

export const HTTP1: WireProtocol = {
  recognize: recognizeHttp1,
  createDecoder: (sink) => new Http1Decoder(sink),
};

class Http1Decoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #open = new Map<Exchange, Call>();
  readonly #reader = new Http1Exchanges((exchange) => {
    const { method, path } = exchange;
    exchange.request = createMessage();
    const pattern = `${method} ${maskIdentifiers(path.split('?', 1)[0]!)}`;
    this.#open.set(
      exchange,
      this.#sink.add({ protocol: 'http', text: `${method} ${path}`, pattern }),
    );
  });

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    this.#reader.sent(bytes);
    for (const [{ request }, call] of this.#open)
      if (request?.isComplete === true && request.chunks.length > 0)
        call.body ??= formatBody(request);
  }

  fromServer(bytes: Buffer): void {
    this.#reader.received(bytes);
    for (const [exchange, call] of this.#open) {
      const { status, response } = exchange;
      if (status === null || response === undefined) return;
      const text = String(status);
      if (response.isComplete) {
        this.#sink.answer(call, joinWords(text, formatBody(response)), status >= 400);
        this.#open.delete(exchange);
      } else this.#sink.beginAnswer(call, text, status >= 400);
    }
  }
}

function formatBody({ chunks }: HttpMessage): string {
  return formatBytes(Buffer.concat(chunks), MAX_BODY_LENGTH);
}
