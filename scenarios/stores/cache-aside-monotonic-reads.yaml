# yaml-language-server: $schema=../scenario.schema.json
name: cache-aside-monotonic-reads
title: 'Minimal violation of monotonic-reads: cache-aside, invalidated after each write'
seed: '43'
protocol: tiers
topology: { servers: [shop, redis, db], clients: [c2, c3, c4] }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 1s } } } }
duration: 1.132s
liveness: none
script:
  - { id: op6, at: 100ms, client: c3, do: write, key: y, value: 2 }
  - { id: op10, at: 200ms, client: c2, do: read, key: y }
  - { id: op30, at: 700ms, client: c4, do: write, key: y, value: 10 }
  - { id: op31, at: 700ms, client: c2, do: read, key: y }
  - { id: op44, at: 1.1s, client: c2, do: read, key: y }
faults:
  - { id: f1, at: 300ms, kind: partition, for: 700ms, mayMiss: true, groups: [[redis], [shop, db]] }
properties: { monotonic-reads: violated, linearizable: violated }
