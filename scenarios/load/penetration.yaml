# yaml-language-server: $schema=../scenario.schema.json
name: penetration
title: Questions for what does not exist go past the cache
claim: >
  Half of 1,000 questions a second are for keys that have no row. A cache that keeps only rows finds nothing for them, each
  time again, and the database answers 300 a second: questions for good keys are turned away with the rest.
source: 'two look-ups for nothing: one in the cache, one in the database'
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
