# yaml-language-server: $schema=../scenario.schema.json
name: cache-node-lost-modulo
title: 'A cache server dies, and the keys of all others move, too'
claim: >
  One of five cache servers is silent, and is left out as by twemproxy. Keys live where their number modulo the number of
  servers says: with four in place of five, four fifths of them are elsewhere. The database has to answer for nearly all of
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
