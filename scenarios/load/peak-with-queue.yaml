# yaml-language-server: $schema=../scenario.schema.json
name: peak-with-queue
title: A message queue absorbs a write peak (load leveling)
claim: >
  The orders of peak-without-queue now enter a queue. It acknowledges each one once it is durable,
  and its consumers write at the rate of the database. At the end of the peak, (600 - 300) x 5 s =
  1,500 orders are waiting, the last of them for 5 s or more. The peak causes no rejection or loss,
  but a read would return old values in the meantime.
source: backlog = (peak - capacity) x time; delay = backlog / capacity
baseline: peak-without-queue
tags: [high-concurrency, message-queue, load-leveling, peak-shaving]
protocol: tiers
topology: { servers: [orders, db], clients: 1 }
config:
  tiers:
    orders: { consumers: 12, asks: { db: {} } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: 10s
workload:
  mix: { write: 1 }
  keys: 400
  arrivals: { perSecond: 100, changes: [{ at: 5s, perSecond: 600 }, { at: 10s, perSecond: 100 }] }
require:
  metrics:
    refused: { atMost: 0 }
    availability: { atLeast: 99.9 }
    queued-max: { atLeast: 1250, atMost: 1900 }
    queued-longest: { atLeast: 4s, atMost: 10s }
properties: { linearizable: may-fail }
