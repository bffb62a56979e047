import type { Server } from '../server.ts';
import { AmqpDecoder } from './call-decoder.ts';
import { RabbitmqServer } from './rabbitmq-server.ts';

/** The options of `rabbitmq()`. */
export interface RabbitmqServerOptions {
  /** The password of every user. By default, any password is accepted. */
  readonly password?: string;
  readonly port?: number;
}

/** Creates a simulated RabbitMQ server, reachable at `amqp://<node>`. */
export function rabbitmq({ password, port = 5672 }: RabbitmqServerOptions = {}): Server {
  return ({ tcp }, env) => {
    tcp.simulation.serverDecoders.set(env.id, (sink) => new AmqpDecoder(sink));
    return new RabbitmqServer(tcp, env, port, password ?? null);
  };
}
