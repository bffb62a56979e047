# yaml-language-server: $schema=../scenario.schema.json
name: cache-delete-twice
title: The entry is deleted before the write, and again a little later
claim: >
  No old value stays for longer than the second delete waits, 100 ms. Until then many read it.
source: 'cache-aside, with what a write does to the entry'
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
