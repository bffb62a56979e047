# yaml-language-server: $schema=../scenario.schema.json
name: cache-least-frequent
title: 'A cache that takes nothing in that is wanted less often than what it has'
claim: >
  The same questions. Keys that somebody asks for once push nothing out, as with Caffeine.
source: 'Einziger et al. 2017, TinyLFU'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} }, cache: { at: redis, ttl: 0s } }
    redis: { entries: 200, evicts: tiny-lfu }
network: { latency: 500us }
duration: 30s
liveness: none
workload: { mix: { read: 1 }, keys: 2000, skew: 1, arrivals: { perSecond: 1000 } }
require: { metrics: { cache-hits: { atLeast: 67 } } }
