# yaml-language-server: $schema=../scenario.schema.json
name: hot-key-in-process
title: An in-process cache absorbs a hot key
claim: >
  The workload of hot-key. A small cache in each process serves the hottest keys without a remote
  call, and its values may be up to one second old.
source: database reads = keys x processes / TTL
protocol: tiers
topology: { servers: [shop1, shop2, db], clients: 1 }
config:
  tiers:
    shop:
      servers: [shop1, shop2]
      asks: { db: {} }
      cache: { at: shop, ttl: 1s, coalesce: true }
      entries: 50
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 100 } } }
duration: 10s
liveness: none
workload: { mix: { read: 1 }, keys: 100, skew: 1.6, arrivals: { perSecond: 3000 } }
require: { metrics: { availability: { atLeast: 99 } } }
