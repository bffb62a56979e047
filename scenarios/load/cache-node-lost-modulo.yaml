# yaml-language-server: $schema=../scenario.schema.json
name: cache-node-lost-modulo
title: With modulo sharding, losing one cache server remaps most keys
claim: >
  One of five cache servers stops responding and is ejected, as in twemproxy. With modulo sharding
  over four servers instead of five, 80% of the keys move, and the database must serve nearly all of
  them at once.
source: 'keys that move = 1 - 1 / servers'
protocol: tiers
topology: { servers: [shop, cache1, cache2, cache3, cache4, cache5, db], clients: 1 }
config:
  tiers:
    shop:
      asks: { db: {} }
      cache: { at: caches, ttl: 60s, timeout: 10ms, ejection: twemproxy, placement: modulo }
    caches: { servers: [cache1, cache2, cache3, cache4, cache5] }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 20s
liveness: none
workload:
  mix: { read: 1 }
  keys: 1500
  arrivals: { perSecond: 200, changes: [{ at: 10s, perSecond: 1000 }] }
faults: [{ id: dead, at: 12s, kind: kill, target: cache2 }]
require: { metrics: { refused: { atLeast: 300 } } }
