# yaml-language-server: $schema=../scenario.schema.json
name: penetration-filter
title: 'A Bloom filter knows which keys there are'
claim: >
  The same questions. Each process keeps 10 bits for each key that has a row, and asks nobody for others: one absent key of
  120 is still looked for, whether or not it was asked for before.
source: 'taken for known = (1 - e^(-k/b))^k, b bits for each key, k = b ln 2'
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
