// Overview: A single Kafka broker. It decodes the wire protocol, stores partition logs on the
// simulated disk, and coordinates consumer groups (`group.ts`).

import type { DiskError, NodeEnv, NodeProgram } from '../../../sim/engine/env.ts';
import type { SimulatedTcp } from '../../../sim/tcp/simulated-tcp.ts';
import { ANY_ADDRESS } from '../../../sim/tcp/tcp-machine.ts';
import {
  ClientConnection,
  type Api,
  type Respond,
  type ConnectionDeps,
  type Request,
} from './client-connection.ts';
import { GroupRequests } from './group-requests.ts';
import { LogRequests } from './log-requests.ts';
import { Offsets } from './offsets.ts';
import { ERROR } from './records.ts';
import { Topics } from './topics.ts';
import { UNSUPPORTED_APIS } from './unsupported-apis.ts';

const BACKLOG = 50;
const API_VERSIONS = 18;
const UNSUPPORTED_VERSION = 35;
const NEWEST_API_VERSIONS = 2;
const WRITEBACK = 'writeback';
/** Linux writes back dirty pages of this age (vm.dirty_expire_centisecs). */
const WRITEBACK_US = 30_000_000;
const GROUP = 'group ';
const FETCH = 'fetch ';

/** One incarnation of a Kafka broker, which is the only broker in its cluster. */
export class KafkaBroker implements NodeProgram, ConnectionDeps {
  readonly #env: NodeEnv;
  readonly #tcp: SimulatedTcp;
  readonly #port: number;
  readonly #topics: Topics;
  readonly #groups: GroupRequests;
  readonly #logs: LogRequests;
  readonly #apis: ReadonlyMap<number, Api>;
  readonly #syncing = new Map<number, () => void>();
  #lastSync = 0;
  #producers = 0;

  constructor(tcp: SimulatedTcp, env: NodeEnv, port: number, flushesAlways: boolean) {
    this.#env = env;
    this.#tcp = tcp;
    this.#port = port;
    this.#topics = new Topics(env.disk);
    const random = env.random('kafka');
    const setTimer =
      (kind: string) =>
      (name: string, delayUs: number | null): void => {
        if (delayUs === null) env.cancelTimer(kind + name);
        else env.setTimer(kind + name, delayUs);
      };
    const endpoint = { host: env.name, port };
    this.#groups = new GroupRequests({
      ...endpoint,
      offsets: new Offsets(env.disk),
      newName: (prefix) =>
        prefix + Array.from({ length: 20 }, () => random.below(36).toString(36)).join(''),
      setTimer: setTimer(GROUP),
    });
    this.#logs = new LogRequests({
      ...endpoint,
      topics: this.#topics,
      flushesAlways,
      whenSynced: (act) => {
        this.#whenSynced(act);
      },
      newProducer: () => {
        this.#producers += 1;
        return env.incarnation * 1_000_000 + this.#producers;
      },
      log: (text) => {
        this.log(text);
      },
      setTimer: setTimer(FETCH),
    });
    this.#apis = new Map([...this.#logs.apis, ...this.#groups.apis].map((api) => [api.key, api]));
  }

  onStart(): void {
    const endpoint = { address: ANY_ADDRESS, port: this.#port };
    this.#tcp.machineOf(this.#env.id).listen(endpoint, BACKLOG, (end) => {
      new ClientConnection(end, this);
    });
    this.#env.setTimer(WRITEBACK, WRITEBACK_US);
  }

  onTimer(name: string): void {
    if (name.startsWith(GROUP)) this.#groups.onTimer(name.slice(GROUP.length));
    else if (name.startsWith(FETCH)) this.#logs.onTimer(name.slice(FETCH.length));
    else {
      this.#whenSynced(() => undefined);
      this.#env.setTimer(WRITEBACK, WRITEBACK_US);
    }
  }

  onSynced(token: number, error: DiskError | null): void {
    if (error !== null) this.#env.exit('the disk has failed');
    const act = this.#syncing.get(token);
    this.#syncing.delete(token);
    act?.();
  }

  /** Flushes the logs before exiting. */
  onStop(): void {
    this.#whenSynced(() => this.#env.exit('asked to end'));
  }

  /** Returns the state shown in reports. */
  describe(): string {
    return `topics=${this.#topics.names.length}`;
  }

  serve(request: Request, respond: Respond): boolean {
    const { key, version } = request;
    if (key === API_VERSIONS) {
      this.#sendApiVersions(version, respond);
      return true;
    }
    const api = this.#apis.get(key);
    if (api?.version !== version) return false;
    api.serve(request, respond);
    return true;
  }

  log(text: string): void {
    this.#env.log(() => text);
  }

  #sendApiVersions(version: number, respond: Respond): void {
    const isKnown = version <= NEWEST_API_VERSIONS;
    const all = [...this.#apis.values()].map((api) => [api.key, api.version, api.version] as const);
    for (const key of UNSUPPORTED_APIS.keys()) all.push([key, 0, 0]);
    respond((writer) => {
      writer.int16(isKnown ? ERROR.none : UNSUPPORTED_VERSION);
      writer.list([...all, [API_VERSIONS, 0, NEWEST_API_VERSIONS] as const], ([key, from, to]) => {
        writer.int16(key).int16(from).int16(to);
      });
      if (isKnown && version > 0) writer.int32(0);
    });
  }

  #whenSynced(act: () => void): void {
    this.#lastSync += 1;
    this.#syncing.set(this.#lastSync, act);
    this.#env.disk.sync(this.#lastSync);
  }
}
