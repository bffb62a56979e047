import { BALANCER_POLICIES } from '../../resilience/balancer.ts';
import { BREAKER_PRESETS } from '../../resilience/breaker-presets.ts';
import { EJECTION_PRESETS } from '../../resilience/outlier-ejection.ts';
import type { Server } from './server.ts';

/** What an option of a server may hold, as a scenario file writes it; a list: one of these words. */
export type OptionType =
  | 'text'
  | 'count'
  | 'share'
  | 'times'
  /** SQL, or a file of it. */
  | 'sql'
  /** true, or a folder of programs. */
  | 'installed'
  | readonly string[];

/** A server that a scenario file can name. */
export interface ServerEntry {
  readonly says: string;
  /** What of the real one is not there; whoever asks for it gets an error that names it, where nothing else is said. */
  readonly lacks: string;
  readonly options: Readonly<Record<string, OptionType>>;
  /** Beside its options it is told what to answer, by method and path. */
  readonly hasRoutes?: true;
  /** Loads it: people who have none of it do not pay for it. */
  readonly load: () => Promise<(options: never) => Server>;
}

/**
 * Every server beside people's services, by its name; scenario files, their schema and errors follow from this. Where one has the
 * option `members`, each of them is a node: under `etcd` etcd1, etcd2, ...
 */
export const SERVERS: Readonly<Record<string, ServerEntry>> = {
  redis: {
    says: 'a Redis server, at redis://<its name>:6379',
    lacks:
      'cluster mode, replicas and Sentinel, modules and functions, geographic commands, bitmaps but `GETBIT` and `SETBIT`, HyperLogLog, access lists, SORT, MONITOR',
    options: {
      persistence: ['snapshots', 'everysec', 'always', 'no', 'none'],
      password: 'text',
      port: 'count',
    },
    load: async () => (await import('./redis/index.ts')).redis,
  },
  postgres: {
    says: 'a PostgreSQL server, at postgres://<its name>',
    lacks:
      'with PGlite, of a real server: transactions side by side (they wait for each other), settings and advisory locks of one session alone. With `server: true`: time limits in simulated time (`lock_timeout`, `pg_sleep`). Both: replicas, and the loss of anything that was committed',
    options: { schema: 'sql', server: 'installed', password: 'text', port: 'count' },
    load: async () => (await import('./postgres/index.ts')).postgres,
  },
  mysql: {
    says: 'a MariaDB server, at mysql://<its name>/test',
    lacks:
      "TLS, compression, `load data local`, a change of a connection's user; replicas. `uuid()` differs from run to run; `sleep`, `get_lock` and time limits of a session go by real time",
    options: { schema: 'sql', database: 'text', port: 'count' },
    load: async () => (await import('./mysql/index.ts')).mysql,
  },
  mongodb: {
    says: 'a MongoDB server, at mongodb://<its name>',
    lacks:
      'more than one member, change streams, logins, collations, views, schema validation, geographic and text search',
    options: { replicaSet: 'text', port: 'count' },
    load: async () => (await import('./mongodb/index.ts')).mongodb,
  },
  http: {
    says: 'a service of others, with its answers by method and path',
    lacks: 'TLS',
    options: {
      latencyMs: 'times',
      errorRate: 'share',
      lostResponseRate: 'share',
      lostAnswerRate: 'share',
      port: 'count',
    },
    hasRoutes: true,
    load: async () => (await import('./http/index.ts')).httpFrom,
  },
  gateway: {
    says: 'a gateway before a service, at http://<its name>, with a balancer, a limit, a circuit breaker and retries',
    lacks:
      'TLS, WebSockets, bodies that are passed on before they have ended; the breaker is one for all servers behind it',
    options: {
      to: 'text',
      balancer: BALANCER_POLICIES,
      ejection: ['none', ...Object.keys(EJECTION_PRESETS)],
      breaker: ['none', ...Object.keys(BREAKER_PRESETS)],
      perSecond: 'count',
      maxConcurrency: 'count',
      atATime: 'count',
      attempts: 'count',
      timeoutMs: 'count',
      port: 'count',
    },
    load: async () => (await import('./gateway/index.ts')).gateway,
  },
  etcd: {
    says: 'an etcd server or cluster, at http://<its name>:2379; with `members: 3` at etcd1, etcd2, etcd3',
    lacks:
      "logins, compaction, changes of membership, nested transactions, earlier revisions within a transaction, lease numbers that clients choose, the services for locks and elections (clients' own recipes work)",
    options: { members: 'count', port: 'count' },
    load: async () => (await import('./etcd/index.ts')).etcd,
  },
  kafka: {
    says: 'a Kafka broker, at <its name>:9092',
    lacks: 'more than one broker, transactions, settings of topics, an end to what it keeps',
    options: { flush: ['system', 'always'], port: 'count' },
    load: async () => (await import('./kafka/index.ts')).kafka,
  },
  rabbitmq: {
    says: 'a RabbitMQ server, at amqp://<its name>',
    lacks:
      'transactions, exchanges by headers, streams, priorities, `x-expires`, exclusive consumers, direct reply-to, virtual hosts but `/`; more than one member of a quorum queue',
    options: { password: 'text', port: 'count' },
    load: async () => (await import('./rabbitmq/index.ts')).rabbitmq,
  },
  zookeeper: {
    says: 'a ZooKeeper server or ensemble, at <its name>:2181; with `members: 3` at zookeeper1, zookeeper2, zookeeper3',
    lacks:
      'access lists but the open one, containers, nodes with a time to live, persistent watches, the node `/zookeeper`',
    options: { members: 'count', port: 'count' },
    load: async () => (await import('./zookeeper/index.ts')).zookeeper,
  },
};
