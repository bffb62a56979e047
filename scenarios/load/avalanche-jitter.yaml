# yaml-language-server: $schema=../scenario.schema.json
name: avalanche-jitter
title: TTL jitter prevents a cache avalanche
claim: >
  Like avalanche-equal-expiry, but each TTL is randomly shortened by up to 60%. At most 1,000 / 6 s
  = 167 entries expire per second, and no request is rejected.
source: peak reads = keys / interval over which they expire
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 10s, jitter: 0.6, warmUp: 1000 } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 1000, from: 4s, arrivals: { perSecond: 1000 } }
require: { metrics: { refused: { atMost: 0 } } }
