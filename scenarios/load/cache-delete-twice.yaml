# yaml-language-server: $schema=../scenario.schema.json
name: cache-delete-twice
title: 'Cache-aside: a delayed double delete bounds the staleness'
claim: >
  A stale value lasts only until the second delete, 100 ms after the write. Many reads see it until
  then.
source: cache-aside invalidation
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  {
    tiers:
      {
        shop:
          { asks: { db: {} }, cache: { at: redis, ttl: 2s, onWrite: delete-twice, again: 100ms } },
      },
  }
network: { latency: [1ms, 5ms] }
duration: 10s
liveness: none
workload: { mix: { read: 4, write: 1 }, keys: 5, arrivals: { perSecond: 300 } }
require: { metrics: { stale-reads: { atLeast: 1 }, staleness-max: { atMost: 110ms } } }
properties: { linearizable: violated }
