import {
  createMessage,
  Http1Exchanges,
  MAX_JSON_BYTES,
  readText,
  type Exchange,
} from '../wire/index.ts';
import {
  CallLog,
  type ResponseJudge,
  type SocketOwner,
  type TcpEnd,
  type TcpMachine,
} from '../../sim/index.ts';
import type { RecordedRequest } from './recorded-request.ts';
import { toOneLine } from '../../util/index.ts';

const MAX_BODY_LENGTH = 200;

/** Sends a recorded request on a connection of its own, without a process. */
export class ProbeSocket implements SocketOwner {
  isDone = false;
  readonly #end: TcpEnd;
  readonly #onDone: () => void;
  readonly #judge: ResponseJudge | undefined;
  #unsent: Buffer;
  readonly #reader = new Http1Exchanges((exchange) => {
    exchange.request = createMessage(MAX_JSON_BYTES);
    if (this.#judge !== undefined) exchange.maxResponseBytes = Infinity;
    this.#exchange = exchange;
  });
  #exchange: Exchange | undefined;
  #failure = 'timeout';

  constructor(from: TcpMachine, sample: RecordedRequest, machine: TcpMachine, onDone: () => void) {
    const { ports, address } = machine;
    this.#unsent = sample.bytes;
    this.#onDone = onDone;
    this.#judge = CallLog.of(machine.host.simulation).findJudge(machine.host.id);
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
    const isAwaited = mayBeError || (this.#judge !== undefined && 'content-length' in headers);
    // A body that is cut off has not reported a success.
    if (this.#judge !== undefined)
      this.exchange.succeeded =
        isAwaited && !response.isComplete ? false : this.#judge(this.exchange);
    if (!this.#reader.isWaiting || (status! < 400 && !isAwaited)) this.#finish();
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
