# yaml-language-server: $schema=../scenario.schema.json
name: cache-least-recent
title: 'A cache that forgets what was unused the longest'
claim: >
  Keys are wanted as in many real systems, the n-th 1/n times as often as the first; the cache has room for a tenth of them.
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
