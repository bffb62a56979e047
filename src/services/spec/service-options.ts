import type { Queries } from '../../services/queries/index.ts';
import type { HttpClient } from '../../services/runtime/index.ts';
import type { Recorder } from '../../protocols/index.ts';
import type { NodeSource, NodeSources } from '../../scenario/model/node-source.ts';
import type { Invariants } from './invariant-options.ts';
import type { ReplayedSession, Service } from '../project/index.ts';

export const VOLUME_SOURCE =
  "expected a volume's name such as uploads, or a path such as ./config, optionally with :ro";
export const VOLUME_PATTERN = /^(?:([\w][\w.-]*)|([./].*?))(:ro)?$/s;

/** The argument of a `client` function, for sending requests and recording their results. */
export interface ServiceClient extends Queries {
  /** The index of this client, starting at 0. */
  readonly id: number;
  readonly http: HttpClient;
  /** Records an operation and its result in the history that the model checks. */
  readonly record: Recorder;
  /** Waits in simulated time: `'250ms'`, or a number of milliseconds. */
  readonly wait: (time: string | number) => Promise<void>;
  /** The result of `setup`, or undefined without one. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- its shape is the user's own
  readonly data: any;
}

/** The options of `replay`. */
export interface ReplayOptions {
  /** The last request to send, such as `'POST /login'`. By default, the last that the session needs. */
  readonly until?: string;
}

/** The argument of the `setup` function. */
export type SetupContext = Pick<ServiceClient, 'http' | 'record' | 'wait' | keyof Queries> & {
  /**
   * Sends the requests of a HAR, Postman or `.http` file to a service, with the live cookies, tokens
   * and ids. The path is relative to the working directory. Rejects if the login fails.
   */
  readonly replay: (
    service: string,
    file: string | readonly string[],
    options?: ReplayOptions,
  ) => Promise<ReplayedSession>;
};

/** The services of a simulation and their clients. */
export interface ServiceOptions {
  /** The Node.js programs and backing services, such as `redis()`, by host name. */
  readonly services?: Readonly<
    Record<string, Service | NodeSource | readonly [NodeSource, number]>
  >;
  readonly nodes?: NodeSources;
  /**
   * Extra host names, and ports on `localhost`, with the service that each leads to:
   * `{ 'api.stripe.com': 'payments', 'localhost:5433': 'db:5432' }`.
   */
  readonly hosts?: Readonly<Record<string, string>>;
  /**
   * Runs once in each run, after the services are ready and before clients and faults start. Clients
   * and invariants receive its result as `data`.
   */
  readonly setup?: (context: SetupContext) => unknown;
  /** The function that each test client runs. */
  readonly client?: (client: ServiceClient) => Promise<unknown>;
  /**
   * The number of clients that run {@link client} (default 1), a file that exports `client`, or the
   * names of the {@link nodes} that are clients.
   */
  readonly clients?: number | readonly string[] | ClientFile;
  /**
   * Async checks by name, which can query the servers and see the requests of stubs and clients.
   * They run after the faults have ended and the clients have stopped.
   *
   * @example
   * invariants: {
   *   'stock is never negative': async ({ sql }) => {
   *     assert.deepEqual(await sql('db', 'select * from products where stock < 0'), []);
   *   },
   * }
   */
  readonly invariants?: Invariants;
  /**
   * HTTP statuses of 400 and above that the test expects, such as `[409]`. They count as success.
   */
  readonly expectedStatuses?: readonly number[];
  /**
   * The routes that may fail, and the services that may exit with an error, even without faults:
   * `['POST /legacy/*', 'importer']`.
   */
  readonly expectedFailures?: readonly string[];
}

/** Test clients whose code is in a separate file. */
export interface ClientFile {
  /** A file that exports `client`: relative to the working directory, or a `file:` URL. */
  readonly entry: string | URL;
  /** The number of clients. Defaults to 1. */
  readonly count?: number | undefined;
}
