# yaml-language-server: $schema=../scenario.schema.json
name: cache-node-lost-ring
title: With consistent hashing, losing one cache server moves only its keys
claim: >
  The failure of cache-node-lost-modulo. On a hash ring only the crashed server's keys move, which
  is 20% of them.
source: 'Karger et al. 1997; libketama'
protocol: tiers
topology: { servers: [shop, cache1, cache2, cache3, cache4, cache5, db], clients: 1 }
config:
  tiers:
    shop:
      asks: { db: {} }
      cache: { at: caches, ttl: 60s, timeout: 10ms, ejection: twemproxy, placement: ring }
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
require: { metrics: { refused: { atMost: 50 } } }
