# yaml-language-server: $schema=../scenario.schema.json
name: cache-lease
title: Only who was given leave may fill in a missing key
claim: >
  The same requests. A delete takes back the leave of whoever is about to fill the key in, so that nobody puts an old value
  back.
source: 'cache-aside, with what a write does to the entry'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  {
    tiers:
      {
        shop:
          { asks: { db: {} }, cache: { at: redis, ttl: 2s, onWrite: delete-after, lease: true } },
      },
  }
network: { latency: [1ms, 5ms] }
duration: 10s
liveness: none
workload: { mix: { read: 4, write: 1 }, keys: 5, arrivals: { perSecond: 300 } }
require: { metrics: { stale-reads: { atMost: 0 } } }
