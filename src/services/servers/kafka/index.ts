import type { Server } from '../server.ts';
import { KafkaDecoder } from './call-decoder.ts';
import { KafkaBroker } from './kafka-broker.ts';

/** The options of `kafka()`. */
export interface KafkaServerOptions {
  /**
   * When records are fsynced. `system`, the default here and in Kafka, leaves it to the operating
   * system, so a power loss can lose up to 30 seconds of acknowledged records. `always` is
   * `log.flush.interval.messages=1`.
   */
  readonly flush?: 'system' | 'always';
  readonly port?: number;
}

/** Creates a simulated Kafka broker, reachable at `<node>:9092`. */
export function kafka({ flush = 'system', port = 9092 }: KafkaServerOptions = {}): Server {
  return ({ tcp }, env) => {
    tcp.simulation.serverDecoders.set(env.id, (sink) => new KafkaDecoder(sink));
    return new KafkaBroker(tcp, env, port, flush === 'always');
  };
}
