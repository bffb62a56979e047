import type { NodeProgram } from '../../../sim/index.ts';
import type { ServerContext } from '../../kit/protocol.ts';
import { Broker } from './broker/broker.ts';
import type { MessagingConfig } from './config.ts';
import { Instance } from './instance.ts';
import { Consumer } from './consumer.ts';
import type { MessagingMonitor } from './monitor/monitor.ts';
import { Outbox } from './outbox.ts';
import { Producer } from './producer.ts';
import { Puller, type PullerHost } from './puller.ts';
import { Relay, type RelayHost } from './relay.ts';
import { RelayNode } from './relay-node.ts';
import { Replica } from './broker/replica.ts';
import { assignRoles } from './roles.ts';
import { type FlowHost, TransactionFlow } from './transaction-flow.ts';
import { Worker } from './worker.ts';

export interface ServerClasses {
  readonly producer: typeof Producer;
  readonly flow: typeof TransactionFlow;
  readonly outbox: typeof Outbox;
  readonly relay: typeof Relay;
  readonly broker: typeof Broker;
  readonly replica: typeof Replica;
  readonly consumer: typeof Consumer;
  readonly puller: typeof Puller;
}

export const CORRECT: ServerClasses = {
  producer: Producer,
  flow: TransactionFlow,
  outbox: Outbox,
  relay: Relay,
  broker: Broker,
  replica: Replica,
  consumer: Consumer,
  puller: Puller,
};

/** Creates the server for this node's position in the topology. */
export function createServer(
  { env, config, servers, monitor }: ServerContext<MessagingConfig, MessagingMonitor>,
  classes: ServerClasses,
): NodeProgram {
  const roles = assignRoles(config, servers);
  const { producers, instances, relays, broker, replica, consumers, workers } = roles;
  const outboxOf = (): Outbox => new classes.outbox(config.claimLeaseUs);
  const relayOf = (host: RelayHost): Relay => new classes.relay(host);
  const flowOf = (host: FlowHost): TransactionFlow => new classes.flow(host);
  const pullerOf = (host: PullerHost): Puller => new classes.puller(host, broker, replica);
  if (producers.includes(env.id))
    return new classes.producer(env, config, broker, { flowOf, outboxOf, relayOf }, monitor);
  if (relays.includes(env.id))
    return new RelayNode(env, config, producers[0]!, broker, relayOf, monitor);
  if (instances.includes(env.id))
    return new Instance(env, config, producers[0]!, broker, flowOf, monitor);
  if (env.id === broker) return new classes.broker(env, config, roles, monitor);
  if (env.id === replica) return new classes.replica(env, config, roles, monitor);
  if (workers.includes(env.id)) return new Worker(env, config, consumers[0]!, pullerOf, monitor);
  const pulls = env.id !== consumers[0] || workers.length === 0;
  return new classes.consumer(env, config, pulls ? pullerOf : null, monitor);
}
