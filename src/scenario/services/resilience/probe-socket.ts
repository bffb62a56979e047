import {
  createMessage,
  findRejection,
  Http1Exchanges,
  MAX_JSON_BYTES,
  readText,
  toOneLine,
  type Exchange,
  type Rejection,
} from '../../../services/wire/index.ts';
import type { SocketOwner, TcpEnd, TcpMachine } from '../../../sim/index.ts';
import type { RecordedRequest } from './recorded-request.ts';

const MAX_BODY_LENGTH = 200;

/** Sends a recorded request on a connection of its own, without a process. */
export class ProbeSocket implements SocketOwner {
  isDone = false;
  readonly #end: TcpEnd;
  readonly #onDone: () => void;
  #unsent: Buffer;
  readonly #reader = new Http1Exchanges((exchange) => {
    exchange.request = createMessage(MAX_JSON_BYTES);
    this.#exchange = exchange;
  });
  #exchange: Exchange | undefined;
  #failure = 'timeout';

  constructor(from: TcpMachine, sample: RecordedRequest, machine: TcpMachine, onDone: () => void) {
    const { ports, address } = machine;
    this.#unsent = sample.bytes;
    this.#onDone = onDone;
    this.#reader.sent(sample.bytes);
    const port = ports.includes(sample.port) ? sample.port : (ports[0] ?? sample.port);
    this.#end = from.connect(address, port, this);
  }

  get status(): number | null {
    return this.#exchange?.status ?? null;
  }

  get connection(): number {
    return this.#end.route.connection;
  }

  get exchange(): Exchange {
    return this.#exchange!;
  }

  get rejection(): Rejection | null {
    return this.#exchange === undefined ? null : findRejection(this.#exchange);
  }

  get detail(): string {
    const response = this.#exchange?.response;
    if (response === undefined) return this.#failure;
    return toOneLine(readText(response)).slice(0, MAX_BODY_LENGTH);
  }

  connected(failure: string | null): void {
    if (failure !== null) {
      this.failed(failure);
      return;
    }
    this.#end.read(true);
    this.writable();
  }

  writable(): void {
    const written = this.#end.write(this.#unsent);
    if (typeof written === 'number') this.#unsent = this.#unsent.subarray(written);
  }

  received(bytes: Uint8Array): void {
    this.#reader.received(Buffer.from(bytes));
    const { status, response } = this.#exchange ?? {};
    if (response === undefined) return;
    const { headers, length } = response;
    // A download or a stream cannot be an error body, so its end is not awaited.
    const mayBeError =
      // @standard IANA's media types
      length <= MAX_JSON_BYTES && /\b(?:json|plain)\b/.test(headers['content-type'] ?? 'json');
    if (!this.#reader.isWaiting || (status! < 400 && !mayBeError)) this.#finish();
  }

  ended(): void {
    this.failed('connection closed');
  }

  failed(failure: string): void {
    this.#failure = failure;
    this.#end.close();
    this.#finish();
  }

  close(): void {
    this.#end.close();
  }

  #finish(): void {
    if (this.isDone) return;
    this.isDone = true;
    this.#onDone();
  }
}
