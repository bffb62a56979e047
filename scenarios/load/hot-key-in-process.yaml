# yaml-language-server: $schema=../scenario.schema.json
name: hot-key-in-process
title: 'Each shop keeps for a second what everybody wants'
claim: >
  The same questions. A small cache in each process answers the hottest keys before anybody else is asked, and for a second
  the answers may be old.
source: 'reads of the data = keys x processes / life of an entry'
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
