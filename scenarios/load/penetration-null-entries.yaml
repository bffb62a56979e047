# yaml-language-server: $schema=../scenario.schema.json
name: penetration-null-entries
title: Negative caching stops cache penetration
claim: >
  The workload of penetration. The cache remembers for 5 s that a key has no row, so about 100 such
  keys cause 20 database reads per second instead of 500. This helps only if the same keys are
  requested repeatedly.
source: wasted reads = absent keys / TTL of their entries
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 20s, absent: 5s } }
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
