# yaml-language-server: $schema=../scenario.schema.json
name: write-behind-evicted
title: A write-behind cache loses writes when it evicts dirty entries
claim: >
  Like write-behind, but the cache has room for 50 keys and 200 are written. It evicts the least
  recently used entry even if the database does not have it yet, so acknowledged writes are lost.
source: 'redis.io/docs: Key eviction, allkeys-lru'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config:
  {
    tiers:
      {
        shop: { asks: { db: {} }, cache: { at: redis, onWrite: write-behind, lease: true } },
        redis: { entries: 50 },
      },
  }
network: { latency: 1ms }
capacity: { nodes: { shop: none, db: { slots: 1, service: 2ms, queue: 500 } } }
duration: 10s
workload: { mix: { write: 3, read: 1 }, keys: 200, arrivals: { perSecond: 400 } }
properties: { promises-kept: violated, linearizable: violated }
