import type { TcpEnd } from '../../../sim/tcp/tcp-end.ts';
import { FramedConnection } from '../framed-connection.ts';
import { KafkaReader, KafkaWriter } from './records.ts';
import { UNSUPPORTED_APIS } from './unsupported-apis.ts';

/** A Kafka API, in the single version that this broker supports. */
export interface Api {
  readonly key: number;
  readonly version: number;
  readonly serve: (request: Request, respond: Respond) => void;
}

/** Kafka's `socket.request.max.bytes`. */
const MAX_REQUEST_BYTES = 104_857_600;

/** Sends the response to a request, now or later. Pass null if the client expects no response. */
export type Respond = (write: ((writer: KafkaWriter) => void) | null) => void;

export interface Request {
  readonly key: number;
  readonly version: number;
  readonly client: string;
  readonly reader: KafkaReader;
  /** Reports that the request needs a feature that only a real broker has. */
  readonly reject: (feature: string) => void;
}

export interface ConnectionDeps {
  /** Returns false if the API or its version is not supported. */
  serve(request: Request, respond: Respond): boolean;
  log(text: string): void;
}

/** A client connection, whose requests are processed sequentially. */
export class ClientConnection {
  readonly #deps: ConnectionDeps;
  readonly #requests: FramedConnection;

  constructor(end: TcpEnd, deps: ConnectionDeps) {
    this.#deps = deps;
    this.#requests = new FramedConnection(end, MAX_REQUEST_BYTES, {
      request: (bytes) => {
        this.#request(new KafkaReader(bytes));
      },
      tooLong: (bytes) => {
        this.#logAndClose(`closed the connection: invalid request length of ${bytes} bytes`);
      },
      unreadable: (reason) => {
        this.#logAndClose(`closed the connection: malformed request: ${reason}`);
      },
      closed: () => undefined,
    });
  }

  #request(reader: KafkaReader): void {
    const key = reader.int16();
    const version = reader.int16();
    const correlation = reader.int32();
    const client = reader.text();
    this.#requests.wait();
    const reject = (feature: string): void => {
      this.#requests.reject(`${feature} (Kafka)`);
    };
    const isKnown = this.#deps.serve({ key, version, client, reader, reject }, (write) => {
      this.#requests.resume(() => {
        if (write === null) return;
        const writer = new KafkaWriter().int32(correlation);
        write(writer);
        const bytes = writer.take();
        this.#requests.write(new KafkaWriter().int32(bytes.length).piece(bytes).take());
      });
    });
    if (isKnown) return;
    reject(UNSUPPORTED_APIS.get(key) ?? `version ${version} of request ${key}`);
    this.#logAndClose(
      `the simulated Kafka broker does not support version ${version} of request ${key}`,
    );
  }

  #logAndClose(reason: string): void {
    this.#deps.log(reason);
    this.#requests.close();
  }
}
