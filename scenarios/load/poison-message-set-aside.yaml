# yaml-language-server: $schema=../scenario.schema.json
name: poison-message-set-aside
title: 'An order that cannot be done is put aside, and the others go on'
claim: >
  The same orders. After 20 more deliveries the queue puts the order where people look at it, as a quorum queue of RabbitMQ
  does.
source: 'rabbitmq.com/docs: Quorum queues, poison message handling'
protocol: tiers
topology: { servers: [shop, queue, db], clients: 1 }
config:
  timeout: 50ms
  tiers:
    shop: { asks: { queue: {} } }
    queue: { consumers: 4, redelivery: rabbitmq, asks: { db: {} } }
    db: { poisoned: [x] }
network: { latency: 500us }
duration: 10s
liveness: 5s
workload: { mix: { write: 1 }, keys: 40, arrivals: { perSecond: 50 } }
require: { metrics: { dead-lettered: { atLeast: 1 } } }
