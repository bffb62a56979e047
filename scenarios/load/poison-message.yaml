# yaml-language-server: $schema=../scenario.schema.json
name: poison-message
title: 'One order that cannot be done holds up all behind it'
claim: >
  The database can never take an order for x. The consumer of its line tries again for ever, as one of Kafka does that
  commits only what is done: a quarter of all keys waits behind it.
source: 'kafka.apache.org/documentation: consumer position'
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
properties: { promises-kept: violated }
require: { metrics: { queued-max: { atLeast: 50 }, dead-lettered: { atMost: 0 } } }
