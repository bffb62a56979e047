# yaml-language-server: $schema=../scenario.schema.json
name: penetration
title: 'Cache penetration: requests for missing keys always reach the database'
claim: >
  Half of 1,000 requests per second are for keys that have no row. The cache stores only rows, so
  these always miss. The database serves 300 per second, so requests for existing keys are rejected
  too.
source: 'two wasted lookups: one in the cache, one in the database'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 20s } }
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
require: { metrics: { data-reads: { atLeast: 4000 }, worst-key-answered: { atMost: 75 } } }
