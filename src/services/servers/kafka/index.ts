import type { Server } from '../server.ts';
import { KafkaBroker } from './kafka-broker.ts';

/** The options of `kafka()`. */
export interface KafkaServerOptions {
  /**
   * When records are forced to the disk: `system` (default), as Kafka is installed, leaves it to the system, so that a power loss takes
   * acknowledged records of up to 30 seconds; `always` is `log.flush.interval.messages=1`.
   */
  readonly flush?: 'system' | 'always';
  readonly port?: number;
}

/** A Kafka broker for the services of a simulation, at `<node>:9092`. */
export function kafka({ flush = 'system', port = 9092 }: KafkaServerOptions = {}): Server {
  return ({ tcp }, env) => new KafkaBroker(tcp, env, port, flush === 'always');
}
