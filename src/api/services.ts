/** Servers to stand beside people's services: `services: { api: { entry: './server.js' }, cache: redis() }`. */

import { machinesOf } from '../services/runtime/machines.ts';
import type { NodeBuilder } from '../scenario/compile/node-source.ts';
import { serverNamed } from '../scenario/spec/services.ts';
import { checkRoutes, checkServerOptions } from '../services/servers/check-options.ts';
import type { EtcdServerOptions } from '../services/servers/etcd/index.ts';
import type { GatewayOptions } from '../services/servers/gateway/index.ts';
import { http as httpServer } from '../services/servers/http/index.ts';
import type {
  HttpOptions,
  HttpRoutes,
  HttpService as Recorded,
} from '../services/servers/http/index.ts';
import type { KafkaServerOptions } from '../services/servers/kafka/index.ts';
import { mongodb as mongodbServer } from '../services/servers/mongodb/index.ts';
import type { MongodbOptions } from '../services/servers/mongodb/index.ts';
import type { MysqlOptions } from '../services/servers/mysql/index.ts';
import { postgres as postgresServer } from '../services/servers/postgres/index.ts';
import type { PostgresOptions } from '../services/servers/postgres/index.ts';
import type { RabbitmqServerOptions } from '../services/servers/rabbitmq/index.ts';
import { redis as redisServer } from '../services/servers/redis/index.ts';
import type { RedisServerOptions } from '../services/servers/redis/index.ts';
import type { Server } from '../services/servers/server.ts';
import type { ZookeeperServerOptions } from '../services/servers/zookeeper/index.ts';

export type { EtcdServerOptions } from '../services/servers/etcd/index.ts';
export type { GatewayOptions } from '../services/servers/gateway/index.ts';
export type {
  HttpAnswer,
  HttpOptions,
  HttpRecord,
  HttpRequest,
  HttpRoutes,
} from '../services/servers/http/index.ts';
export type { KafkaServerOptions } from '../services/servers/kafka/index.ts';
export type { MongodbOptions } from '../services/servers/mongodb/index.ts';
export type { MysqlOptions } from '../services/servers/mysql/index.ts';
export type { PostgresOptions } from '../services/servers/postgres/index.ts';
export type { RabbitmqServerOptions } from '../services/servers/rabbitmq/index.ts';
export type { Persistence, RedisServerOptions } from '../services/servers/redis/index.ts';
export type { ZookeeperServerOptions } from '../services/servers/zookeeper/index.ts';

/** Somebody else's service, and what it did in the latest run. */
export type HttpService = NodeBuilder & Pick<Recorded, 'requests' | 'done'>;

/** As a source of nodes. */
function beside(server: Server): NodeBuilder {
  return (env) => server(machinesOf(env), env);
}

/** A Redis server, found at `redis://<its name>:6379`. */
export function redis(options: RedisServerOptions = {}): NodeBuilder {
  checkServerOptions('redis', options);
  return beside(redisServer(options));
}

/** A PostgreSQL server, found at `postgres://<its name>`. */
export function postgres(options: PostgresOptions = {}): NodeBuilder {
  checkServerOptions('postgres', options);
  return beside(postgresServer(options));
}

/** The MariaDB server that is installed, found at `mysql://<its name>/test`. */
export function mysql(options: MysqlOptions = {}): NodeBuilder {
  checkServerOptions('mysql', options);
  return serverNamed('mysql', options);
}

/** A MongoDB server, found at `mongodb://<its name>`. */
export function mongodb(options: MongodbOptions = {}): NodeBuilder {
  checkServerOptions('mongodb', options);
  return beside(mongodbServer(options));
}

/**
 * An etcd server, found at `http://<its name>:2379`. `etcd({ members: 3 })` under `etcd` is a cluster of the nodes etcd1, etcd2 and
 * etcd3, each of which can be killed and cut off.
 */
export function etcd(options: EtcdServerOptions = {}): NodeBuilder {
  checkServerOptions('etcd', options);
  return serverNamed('etcd', options);
}

/**
 * A gateway, found at `http://<its name>`: `gateway({ to: 'http://api:3000', breaker: 'hystrix' })`. It spreads requests over the
 * replicas of a service, and has the parts that `protocol: tiers` has between its tiers.
 */
export function gateway(options: GatewayOptions): NodeBuilder {
  checkServerOptions('gateway', options);
  return serverNamed('gateway', options);
}

/** A Kafka broker, found at `<its name>:9092`. */
export function kafka(options: KafkaServerOptions = {}): NodeBuilder {
  checkServerOptions('kafka', options);
  return serverNamed('kafka', options);
}

/** A RabbitMQ server, found at `amqp://<its name>`. */
export function rabbitmq(options: RabbitmqServerOptions = {}): NodeBuilder {
  checkServerOptions('rabbitmq', options);
  return serverNamed('rabbitmq', options);
}

/** A ZooKeeper server, found at `<its name>:2181`. With `members: 3` an ensemble, as {@link etcd}'s. */
export function zookeeper(options: ZookeeperServerOptions = {}): NodeBuilder {
  checkServerOptions('zookeeper', options);
  return serverNamed('zookeeper', options);
}

/**
 * A service of others: `http({ 'POST /v1/charges': { status: 201 } }, { lostAnswerRate: 0.1 })`. `done('POST /v1/charges')` tells
 * afterwards what it did, whether or not anybody heard of it.
 */
export function http(routes: HttpRoutes, options: HttpOptions = {}): HttpService {
  checkRoutes(routes);
  checkServerOptions('http', options);
  const server = httpServer(routes, options);
  return Object.assign(beside(server), { requests: server.requests, done: server.done });
}
