# yaml-language-server: $schema=../scenario.schema.json
name: penetration-filter
title: A Bloom filter stops cache penetration
claim: >
  The workload of penetration. Each process stores 10 bits for each key that has a row, and skips
  the lookup for other keys. About 1 in 120 absent keys is a false positive, whether or not it was
  requested before.
source: false positive rate = (1 - e^(-k/b))^k, with b bits per key and k = b ln 2
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 20s, filter: { keys: 200 } } }
    db: { exists: 50 }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 100 } } }
duration: 20s
liveness: none
workload:
  {
    mix: { read: 1 },
    keys: 200,
    arrivals: { perSecond: 200, changes: [{ at: 4s, perSecond: 1000 }] },
  }
require: { metrics: { data-reads: { atMost: 1000 }, worst-key-answered: { atLeast: 95 } } }
