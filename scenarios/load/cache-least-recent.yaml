# yaml-language-server: $schema=../scenario.schema.json
name: cache-least-recent
title: LRU eviction under a Zipf workload
claim: >
  As in many real systems, the nth most popular key is requested 1/n as often as the first. The
  cache has room for 10% of the keys.
source: 'Che et al. 2002'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 0s } }
    redis: { entries: 200, evicts: lru }
network: { latency: 500us }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 2000, skew: 1, arrivals: { perSecond: 1000 } }
require: { metrics: { cache-hits: { atMost: 67 } } }
