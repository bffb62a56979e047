# yaml-language-server: $schema=../scenario.schema.json
name: avalanche-equal-expiry
title: A thousand entries of a cache expire together
claim: >
  The shop has filled its cache when it started, and all 1,000 entries live for 10 s. When they are over, 1,000 questions a
  second reach a database that answers 300, and most are turned away until everything is in the cache again.
source: 'peak of reads = keys x questions a second for each'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 10s, warmUp: 1000 } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 1000, from: 4s, arrivals: { perSecond: 1000 } }
require: { metrics: { refused: { atLeast: 300 } } }
