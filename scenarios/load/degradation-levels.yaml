# yaml-language-server: $schema=../scenario.schema.json
name: degradation-levels
title: Graceful degradation by levels sheds optional features first
claim: >
  From 10 s, 3% of the database requests fail. The level becomes warning, and recommendations (x)
  are shed. From 25 s, 7% fail, which is still a warning. From 40 s, traffic triples and no thread
  is free. The level becomes error, and only the cart (y) is served, which the database can handle.
  After 10 healthy seconds the shop serves everything again.
source: 'levels by success rate: 100%, at least 95%, below 90%'
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config:
  tiers:
    shop:
      threads: 60
      optional: [x]
      optionalUpTo: 60
      levels: { essential: [y] }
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
require:
  events:
    - { mark: level, where: { to: warning }, times: 1 }
    - { mark: level, where: { to: error }, times: 1 }
    - { mark: level, where: { to: normal }, times: 1 }
  metrics: { best-key-answered: { atLeast: 98 } }
