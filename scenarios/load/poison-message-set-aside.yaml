# yaml-language-server: $schema=../scenario.schema.json
name: poison-message-set-aside
title: A poison message goes to a dead-letter queue
claim: >
  The orders of poison-message. After 20 redeliveries the queue dead-letters the order, like a
  RabbitMQ quorum queue, and the other orders proceed.
source: 'rabbitmq.com/docs: Quorum queues, poison message handling'
baseline: poison-message
tags: [message-queue, poison-message, dead-letter-queue]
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
require:
  metrics:
    queued-max: { atMost: 10 }
    dead-lettered: { atLeast: 1 }
properties: { linearizable: may-fail }
