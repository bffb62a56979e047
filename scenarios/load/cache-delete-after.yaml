# yaml-language-server: $schema=../scenario.schema.json
name: cache-delete-after
title: The entry is deleted after its key was written
claim: >
  Who found nothing, read the old value and puts it there after the delete, leaves it for everybody until the entry expires.
  It is rare: the read must be slower than the write and the delete together.
source: 'cache-aside, with what a write does to the entry'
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
