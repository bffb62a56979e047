// Overview: The `sql`, `redis` and `mongodb` functions of clients and invariants. Each call opens a
// connection over simulated TCP, so faults affect it as they affect a real driver. The drivers are
// not used because the project may not have them, and one request needs only a part of a protocol.

import type * as nodeNet from 'node:net';

import { Primaries, type SimulatedTcp } from '../../sim/index.ts';
import { describeValue } from '../../util/index.ts';
import {
  findEndpoint,
  type DatabaseEndpoint,
  type Endpoint,
  type InboxEndpoint,
} from '../servers/index.ts';
import { queryMongodb } from './mongodb.ts';
import { queryMysql } from './mysql.ts';
import { queryPostgres } from './postgres.ts';
import { findClusterMasters, queryRedisCluster } from './redis-cluster.ts';
import { queryRedis } from './redis.ts';
import { ServerSocket } from './server-socket.ts';

/** A row or a document. Its fields depend on the query. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any
export type Row = Record<string, any>;

/**
 * Queries a simulated server by its name under `services`. A call rejects with the server's error,
 * with a connection error, or with `ETIMEDOUT` after 30 simulated seconds.
 */
export interface Queries {
  /**
   * Runs SQL on PostgreSQL (parameters `$1`, `$2`) or MySQL (`?`) and returns the rows. Each call
   * has its own connection, so a transaction must begin and end in one call.
   *
   * @example
   * const [{ stock }] = await sql('db', 'select stock from products where id = $1', [7]);
   */
  readonly sql: (server: string, text: string, parameters?: readonly unknown[]) => Promise<Row[]>;
  /**
   * Runs a Redis command. `HGETALL` returns an object. The server `cache/2` selects database 2.
   * On a Redis Cluster it follows redirections, and `KEYS` and `DBSIZE` cover all masters.
   *
   * @example
   * const waiting = await redis('cache', 'LLEN', 'bull:emails:wait');
   */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- the reply depends on the command
  readonly redis: (server: string, ...command: (string | number | Uint8Array)[]) => Promise<any>;
  /**
   * Returns the documents of `database.collection` that match a filter, or that a pipeline
   * produces. With only a database, it runs a command and returns its documents or its reply.
   *
   * @example
   * const unpaid = await mongodb('db', 'shop.orders', { status: 'pending' });
   */
  readonly mongodb: (server: string, namespace: string, query?: object) => Promise<Row[]>;
  /**
   * Returns the messages that a server has accepted, oldest first. It does not use the network.
   *
   * @example
   * const [{ to, subject, text }] = await messages('mail');
   */
  readonly messages: (server: string) => Promise<Row[]>;
}

type Kind = Endpoint['kind'];

/** The process that sends the queries. */
export interface QueryProcess {
  readonly tcp: SimulatedTcp;
  /** Returns a built-in module of the process. */
  readonly load: (name: string) => unknown;
  /** Called when a query reads a collection that does not exist, which may be a typing error. */
  readonly onMissing?: (message: string) => void;
}

const KINDS: Readonly<Record<keyof Queries, readonly Kind[]>> = {
  sql: ['postgres', 'mysql'],
  redis: ['redis'],
  mongodb: ['mongodb'],
  messages: ['message'],
};
const TIMEOUT_MS = 30_000;
const PRIMARY_POLL_MS = 100;

export function createQueries(process: QueryProcess): Queries {
  const sleep = (ms: number): Promise<unknown> =>
    new Promise((resolve) =>
      (process.load('timers') as typeof import('node:timers')).setTimeout(resolve, ms),
    );
  const query = async <Result>(
    name: keyof Queries,
    server: string,
    send: (socket: ServerSocket, endpoint: DatabaseEndpoint) => Promise<Result>,
  ): Promise<Result> => {
    const site: { stack?: string } = {};
    Error.captureStackTrace(site, query);
    try {
      return await connect(process, KINDS[name], server, send);
    } catch (thrown) {
      const error = thrown as Error;
      error.message = `${name}(${describeValue(server)}): ${error.message}`;
      error.stack = `${error.name}: ${error.message}\n${(site.stack ?? '').replace(/^.*\n/, '')}`;
      throw error;
    }
  };
  return {
    sql: (server, text, parameters = [], ...extra: unknown[]) =>
      query('sql', server, (socket, endpoint) => {
        checkSqlArguments(text, parameters, extra);
        const send = endpoint.kind === 'mysql' ? queryMysql : queryPostgres;
        return send(socket, endpoint, text, parameters);
      }),
    redis: (server, ...command) => {
      const send = (node: string, isAsking: boolean): Promise<unknown> =>
        query('redis', node, (socket, endpoint) => queryRedis(socket, endpoint, command, isAsking));
      const { tcp } = process;
      const route = (): Promise<unknown> => {
        const masters = findClusterMasters(tcp, server);
        if (masters === null) return send(server, false);
        return queryRedisCluster(tcp, masters, String(command[0]), { send, sleep });
      };
      // At time 0, the members may not have started yet.
      const isEarly =
        tcp.simulation.nowUs === 0 && Primaries.of(tcp.simulation).clusters.length > 0;
      return isEarly ? sleep(1).then(route) : route();
    },
    mongodb: (server, namespace, filter = {}, ...extra: unknown[]) =>
      query('mongodb', server, (socket) => {
        if (typeof namespace !== 'string' || typeof filter !== 'object' || extra.length > 0)
          throw new TypeError(
            "expected mongodb(server, 'database.collection', filter). To sort or limit, pass a pipeline in place of the filter",
          );
        return queryMongodb(socket, namespace, filter, process.onMissing);
      }),
    messages: async (server) => {
      // Time must pass, or a loop that waits for a message would never end.
      await sleep(1);
      const { endpoint } = findServer(process.tcp, KINDS.messages, server);
      return (endpoint as InboxEndpoint).read();
    },
  };
}

function checkSqlArguments(text: unknown, parameters: unknown, extra: readonly unknown[]): void {
  if (typeof text !== 'string' || !Array.isArray(parameters) || extra.length > 0)
    throw new TypeError('expected sql(server, text, [parameters])');
  const index = parameters.findIndex((value) => value === undefined);
  if (index >= 0) throw new TypeError(`parameter ${index + 1} is undefined. For NULL, pass null`);
}

async function connect<Result>(
  { tcp, load }: QueryProcess,
  kinds: readonly Kind[],
  server: unknown,
  send: (socket: ServerSocket, endpoint: DatabaseEndpoint) => Promise<Result>,
): Promise<Result> {
  const timers = load('timers') as typeof import('node:timers');
  // Clients and servers start at the same instant, in any order.
  if (tcp.simulation.nowUs === 0) await new Promise((resolve) => timers.setTimeout(resolve, 1));
  const sleep = (ms: number): Promise<void> =>
    new Promise((resolve) => timers.setTimeout(resolve, ms));
  const target = kinds.includes('mongodb') ? await findMongodbPrimary(tcp, server, sleep) : server;
  const found = findServer(tcp, kinds, target);
  const endpoint = found.endpoint as DatabaseEndpoint;
  const socket = new ServerSocket(
    (load('net') as typeof nodeNet).connect(endpoint.port, found.host).setNoDelay(),
  );
  const timer = timers.setTimeout(() => {
    const message = `no response within ${TIMEOUT_MS / 1_000} s`;
    socket.fail(Object.assign(new Error(message), { code: 'ETIMEDOUT' }));
  }, TIMEOUT_MS);
  try {
    return await send(socket, endpoint);
  } finally {
    timers.clearTimeout(timer);
    socket.close();
  }
}

/** Waits for the primary of a replica set, as a driver does. Any other name is returned as it is. */
async function findMongodbPrimary(
  { simulation }: SimulatedTcp,
  server: unknown,
  sleep: (ms: number) => Promise<void>,
): Promise<unknown> {
  const primaries = Primaries.of(simulation);
  const set = primaries.clusters.find((one) => one.name === server && one.server === 'mongodb');
  if (set === undefined) return server;
  for (let waitedMs = 0; waitedMs < TIMEOUT_MS; waitedMs += PRIMARY_POLL_MS) {
    const primary = primaries.find(set.name);
    if (primary !== null) return simulation.nameOf(primary);
    await sleep(PRIMARY_POLL_MS);
  }
  throw Object.assign(new Error(`no primary within ${TIMEOUT_MS / 1_000} s`), {
    code: 'ETIMEDOUT',
  });
}

function findServer(
  tcp: SimulatedTcp,
  kinds: readonly Kind[],
  server: unknown,
): { readonly host: string; readonly endpoint: Endpoint } {
  const [, name = '', database] = /^([^/]*)(?:\/(.+))?$/s.exec(String(server)) ?? [];
  const servers = tcp.simulation.hosts.filter((host) =>
    kinds.includes(findEndpoint(host)?.kind as Kind),
  );
  const [host, other] = tcp.hostTable.findRouted(name).filter((node) => servers.includes(node));
  const isCluster = Primaries.of(tcp.simulation).findCluster(host?.name ?? '') !== undefined;
  if (host === undefined || (other !== undefined && !isCluster)) {
    const names = servers.map((one) => one.name).join(', ');
    const fix = names === '' ? 'The simulation has none' : `Use one of: ${names}`;
    throw new TypeError(`the first argument must name a ${kinds.join(' or ')} server. ${fix}`);
  }
  const endpoint = findEndpoint(host)!;
  if (database === undefined) return { host: host.name, endpoint };
  if (endpoint.kind !== 'mysql' && endpoint.kind !== 'redis')
    throw new TypeError(`expected only the name of the server: ${describeValue(name)}`);
  return { host: host.name, endpoint: { ...endpoint, database } };
}
