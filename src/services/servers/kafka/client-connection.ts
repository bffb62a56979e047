import type { TcpEnd } from '../../../sim/tcp/tcp-end.ts';
import { FramedConnection } from '../framed-connection.ts';
import { KafkaReader, KafkaWriter } from './records.ts';
import { UNSUPPORTED_APIS } from './unsupported-apis.ts';

/** One kind of request, in the one version that this broker speaks. */
export interface Api {
  readonly key: number;
  readonly version: number;
  readonly serve: (request: Request, answer: Answer) => void;
}

/** `socket.request.max.bytes` */
const LONGEST_REQUEST = 104_857_600;

/** Answers a request, now or later; null: its client wants no answer. */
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
  /** False: there is no such request. */
  serve(request: Request, answer: Answer): boolean;
  log(text: string): void;
}

/** One client's connection: one request after the other. */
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
        this.#refuse(`a request of ${bytes} bytes`);
      },
      unreadable: (why) => {
        this.#refuse(`a request that cannot be read: ${why}`);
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
    this.#refuse(`the simulated Kafka has no request ${key} in version ${version}`);
  }

  #refuse(why: string): void {
    this.#doors.log(why);
    this.#requests.close();
  }
}
