# yaml-language-server: $schema=../scenario.schema.json
name: poison-message
title: A poison message blocks its partition
claim: >
  The database always rejects orders for x. The partition's consumer retries forever, like a Kafka
  consumer that commits only after processing, so a quarter of all keys are blocked behind it.
source: 'kafka.apache.org/documentation: consumer position'
tags: [message-queue, poison-message, dead-letter-queue]
protocol: tiers
topology: { servers: [shop, queue, db], clients: 1 }
config:
  timeout: 50ms
  tiers:
    shop: { asks: { queue: {} } }
    queue: { consumers: 4, redelivery: kafka, asks: { db: {} } }
    db: { poisoned: [x] }
network: { latency: 500us }
duration: 10s
liveness: 5s
workload: { mix: { write: 1 }, keys: 40, arrivals: { perSecond: 50 } }
properties: { promises-kept: violated, linearizable: may-fail }
require:
  metrics:
    queued-max: { atLeast: 50 }
    dead-lettered: { atMost: 0 }
