import type { PlantedBug } from '../../kit/protocol.ts';
import { brokerBugs } from './bugs/broker.ts';
import { consumerBugs } from './bugs/consumer.ts';
import { halfBugs } from './bugs/half.ts';
import { outboxBugs } from './bugs/outbox.ts';
import { producerBugs } from './bugs/producer.ts';
import type { ServerClasses } from './node.ts';

/** Each bug overrides one rule of the correct code. */
export const bugs: readonly PlantedBug<ServerClasses>[] = [
  ...producerBugs,
  ...halfBugs,
  ...brokerBugs,
  ...consumerBugs,
  ...outboxBugs,
];
