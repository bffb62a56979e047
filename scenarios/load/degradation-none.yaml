# yaml-language-server: $schema=../scenario.schema.json
name: degradation-none
title: Without degradation, overload hits essential and optional requests alike
claim: >
  The faults and traffic of degradation-levels. When traffic triples, the cart (y) is rejected as
  often as recommendations (x).
source: 'levels by success rate: 100%, at least 95%, below 90%'
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config:
  tiers:
    shop:
      threads: 60
      asks: { db: { timeout: 300ms } }
network: { latency: 500us }
capacity: { nodes: { db: { slots: 3, service: 10ms, queue: 60 } } }
duration: 80s
liveness: none
workload:
  mix: { read: 1 }
  keys: 4
  arrivals: { perSecond: 200, changes: [{ at: 40s, perSecond: 600 }, { at: 50s, perSecond: 200 }] }
faults:
  - { id: jitter, kind: messages, from: shop, to: db, drop: 3%, at: 10s, for: 15s }
  - { id: worse, kind: messages, from: shop, to: db, drop: 7%, at: 25s, for: 15s }
require: { metrics: { best-key-answered: { atMost: 90 } } }
