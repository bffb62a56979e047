import { LOOPBACK, type SocketOwner, type TcpEnd, type TcpMachine } from '../../sim/index.ts';

/** @standard RFC 9112 */
const STATUS_LINE = /^HTTP\/1\.[01] (\d{3})/;
const FIRST_ERROR_STATUS = 400;

/** Sends one `GET` over the service's loopback interface, as a Docker health check does. */
export class HttpProbe implements SocketOwner {
  readonly #end: TcpEnd;
  readonly #request: string;
  #onResult: ((failure: string | null) => void) | null;
  #response = '';

  /** @param onResult Receives null if the status is below 400, and otherwise the reason. */
  constructor(
    machine: TcpMachine,
    port: number,
    path: string,
    onResult: (failure: string | null) => void,
  ) {
    this.#onResult = onResult;
    this.#request = `GET ${path} HTTP/1.1\r\nHost: localhost:${port}\r\nAccept: */*\r\nConnection: close\r\n\r\n`;
    // The probe is not one of the service's own connections, so it is not recorded.
    const { createObserver } = machine;
    machine.createObserver = null;
    this.#end = machine.connect(LOOPBACK, port, this);
    machine.createObserver = createObserver;
  }

  connected(failure: string | null): void {
    if (failure !== null) {
      this.failed(failure);
      return;
    }
    this.#end.read(true);
    this.#end.write(Buffer.from(this.#request));
  }

  received(bytes: Uint8Array): void {
    if (this.#onResult === null) return;
    this.#response += Buffer.from(bytes).toString('latin1');
    const status = Number(STATUS_LINE.exec(this.#response)?.[1]);
    if (status > 0) this.#report(status < FIRST_ERROR_STATUS ? null : `status ${status}`);
  }

  ended(): void {
    this.failed('no HTTP response');
  }

  failed(failure: string): void {
    this.#report(failure);
    this.#end.close();
  }

  writable(): void {
    // The request fits into the send buffer.
  }

  #report(failure: string | null): void {
    const onResult = this.#onResult;
    this.#onResult = null;
    onResult?.(failure);
  }
}
