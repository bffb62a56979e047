import type { Server } from '../server.ts';
import { RabbitmqServer } from './rabbitmq-server.ts';

/** The options of `rabbitmq()`. */
export interface RabbitmqServerOptions {
  /** Of every user (default: any is good). */
  readonly password?: string;
  readonly port?: number;
}

/** A RabbitMQ server for the services of a simulation, at `amqp://<node>`. */
export function rabbitmq({ password, port = 5672 }: RabbitmqServerOptions = {}): Server {
  return ({ tcp }, env) => new RabbitmqServer(tcp, env, port, password ?? null);
}
