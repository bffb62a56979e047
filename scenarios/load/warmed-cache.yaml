# yaml-language-server: $schema=../scenario.schema.json
name: warmed-cache
title: Cache warming prevents a cold-start overload
claim: >
  The traffic of cold-cache starts after four seconds in which the service preloads all keys, twenty
  at a time. No request is rejected.
source: peak reads = requests for keys that are not cached yet
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 60s, warmUp: 1000 } } } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 1000, from: 4s, arrivals: { perSecond: 1000 } }
require: { metrics: { refused: { atMost: 0 } } }
