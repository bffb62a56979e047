# yaml-language-server: $schema=../scenario.schema.json
name: cache-set-monotonic-reads
title: 'Minimal violation of monotonic-reads: cache updated after each write'
seed: '43'
protocol: tiers
topology: { servers: [shop, redis, db], clients: [c2, c3, c4] }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 1s, onWrite: set-after } } } }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1.021s
liveness: none
script:
  - { id: op19, at: 200ms, client: c3, do: write, key: y, value: 7 }
  - { id: op20, at: 200ms, client: c2, do: read, key: y }
  - { id: op31, at: 600ms, client: c4, do: write, key: y, value: 10 }
  - { id: op33, at: 700ms, client: c2, do: read, key: y }
  - { id: op41, at: 1s, client: c2, do: read, key: y }
faults:
  - { id: f1, at: 300ms, kind: partition, for: 700ms, mayMiss: true, groups: [[redis], [shop, db]] }
properties: { monotonic-reads: violated, linearizable: violated }
