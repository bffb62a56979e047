# yaml-language-server: $schema=../scenario.schema.json
name: warmed-cache
title: 'The same service reads what it will need before anybody asks'
claim: >
  The same questions, after four seconds in which the service has put all keys into its cache, twenty at a time.
  Nobody is turned away.
source: 'peak of reads = questions for keys that are not there yet'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 60s, warmUp: 1000 } } } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 20s
liveness: none
workload: { mix: { read: 1 }, keys: 1000, from: 4s, arrivals: { perSecond: 1000 } }
require: { metrics: { refused: { atMost: 0 } } }
