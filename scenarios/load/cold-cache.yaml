# yaml-language-server: $schema=../scenario.schema.json
name: cold-cache
title: 'A service starts with an empty cache, and its database is overrun'
claim: >
  1,000 questions a second for 1,000 keys begin at once. Nothing is in the cache, the database answers 300 a second,
  and hundreds are turned away until everything has been asked for once.
source: 'peak of reads = questions for keys that are not there yet'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 60s, warmUp: 0 } } } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 1000, from: 4s, arrivals: { perSecond: 1000 } }
require: { metrics: { refused: { atLeast: 300 } } }
