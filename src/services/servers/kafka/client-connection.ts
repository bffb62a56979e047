import type { TcpEnd } from '../../../sim/tcp/tcp-end.ts';
import { FramedConnection } from '../framed-connection.ts';
import { KafkaReader, KafkaWriter } from './records.ts';
import { UNSUPPORTED_APIS } from './unsupported-apis.ts';

/** A Kafka API, in the single version that this broker supports. */
export interface Api {
  readonly key: number;
  readonly version: number;
  readonly serve: (request: Request, answer: Answer) => void;
}

/** Kafka's `socket.request.max.bytes`. */
const LONGEST_REQUEST = 104_857_600;

/** Sends the response to a request, now or later. Pass null if the client expects no response. */
export type Answer = (write: ((writer: KafkaWriter) => void) | null) => void;

export interface Request {
  readonly key: number;
  readonly version: number;
  readonly client: string;
  readonly reader: KafkaReader;
  /** Reports that the request needs a feature that only a real broker has. */
  readonly reject: (feature: string) => void;
}

export interface Doors {
  /** Returns false if the API or its version is not supported. */
  serve(request: Request, answer: Answer): boolean;
  log(text: string): void;
}

/** A client connection, whose requests are processed sequentially. */
export class ClientConnection {
  readonly #doors: Doors;
  readonly #requests: FramedConnection;

  constructor(end: TcpEnd, doors: Doors) {
    this.#doors = doors;
    this.#requests = new FramedConnection(end, LONGEST_REQUEST, {
      request: (bytes) => {
        this.#request(new KafkaReader(bytes));
      },
      tooLong: (bytes) => {
        this.#refuse(`closed the connection: invalid request length of ${bytes} bytes`);
      },
      unreadable: (why) => {
        this.#refuse(`closed the connection: malformed request: ${why}`);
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
    const isKnown = this.#doors.serve({ key, version, client, reader, reject }, (write) => {
      this.#requests.goOn(() => {
        if (write === null) return;
        const writer = new KafkaWriter().int32(correlation);
        write(writer);
        const bytes = writer.take();
        this.#requests.write(new KafkaWriter().int32(bytes.length).piece(bytes).take());
      });
    });
    if (isKnown) return;
    reject(UNSUPPORTED_APIS.get(key) ?? `version ${version} of request ${key}`);
    this.#refuse(
      `the simulated Kafka broker does not support version ${version} of request ${key}`,
    );
  }

  #refuse(why: string): void {
    this.#doors.log(why);
    this.#requests.close();
  }
}
