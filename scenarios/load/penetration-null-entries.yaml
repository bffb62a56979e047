# yaml-language-server: $schema=../scenario.schema.json
name: penetration-null-entries
title: The cache remembers for a while what does not exist
claim: >
  The same questions. The cache keeps for 5 s that a key has no row: about 100 such keys cost the database 20 reads a second
  in place of 500. It helps only where the same keys are asked for again.
source: 'reads for nothing = absent keys / life of their entries'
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
