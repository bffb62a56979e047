# yaml-language-server: $schema=../scenario.schema.json
name: poison-message-dropped
title: A poison message is logged and dropped
claim: >
  The orders of poison-message. By default, Spring Kafka's error handler skips an order after ten
  deliveries. The order is lost although it was acknowledged to the buyer.
source: 'docs.spring.io: DefaultErrorHandler'
baseline: poison-message
tags: [message-queue, poison-message, dead-letter-queue]
protocol: tiers
topology: { servers: [shop, queue, db], clients: 1 }
config:
  timeout: 50ms
  tiers:
    shop: { asks: { queue: {} } }
    queue: { consumers: 4, redelivery: spring-kafka, asks: { db: {} } }
    db: { poisoned: [x] }
network: { latency: 500us }
duration: 10s
liveness: 5s
workload: { mix: { write: 1 }, keys: 40, arrivals: { perSecond: 50 } }
properties: { promises-kept: violated, linearizable: may-fail }
require:
  metrics:
    queued-max: { atMost: 10 }
    dead-lettered: { atMost: 0 }
