# yaml-language-server: $schema=../scenario.schema.json
name: cache-delete-after
title: 'Cache-aside: deleting the entry after a write still allows stale reads'
claim: >
  A reader misses, reads the old value, and stores it after the writer's delete. The stale entry
  stays until it expires. This is rare, because the read must be slower than the write and the
  delete together.
source: cache-aside invalidation
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 2s, onWrite: delete-after } } } }
network: { latency: [1ms, 5ms] }
duration: 20s
liveness: none
workload: { mix: { read: 4, write: 1 }, keys: 5, arrivals: { perSecond: 300 } }
require: { metrics: { stale-reads: { atLeast: 1 } } }
properties: { linearizable: violated }
