# yaml-language-server: $schema=../scenario.schema.json
name: peak-without-queue
title: A peak of writes reaches the database
claim: >
  For 5 s 600 orders a second come in place of 100, and the database takes 300: what finds its line full is turned away,
  half of the peak.
source: 'turned away = peak - pace'
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 50 } } }
duration: 30s
liveness: none
workload:
  mix: { write: 1 }
  keys: 400
  arrivals: { perSecond: 100, changes: [{ at: 5s, perSecond: 600 }, { at: 10s, perSecond: 100 }] }
require: { metrics: { refused: { atLeast: 1200 } } }
